//! The icons that the page uses. `static/styles/12-icons.css` takes their pictures from Lucide.

macro_rules! icons {
    ($($name:ident)*) => {
        /// An icon, by its name at <https://lucide.dev/icons>.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Icon {
            $(#[doc = stringify!($name)] $name),*
        }

        const NAMES: &[&str] = &[$(stringify!($name)),*];
    };
}

icons! {
    Archive
    ArrowRight
    Bell
    Binary
    BookOpen
    Boxes
    Braces
    Briefcase
    ChartLine
    Check
    ChevronDown
    ChevronLeft
    ChevronRight
    ChevronUp
    CircleCheck
    CirclePause
    CirclePlay
    CircleQuestionMark
    CircleX
    Clapperboard
    Cog
    Copy
    CornerDownLeft
    Crown
    Database
    Download
    Ellipsis
    Eye
    FileCode
    FlaskConical
    Folder
    GitBranch
    Globe
    GraduationCap
    Grid2x2
    Hourglass
    Inbox
    KeyRound
    Layers
    Lightbulb
    ListOrdered
    Lock
    LockOpen
    MapPin
    Maximize2
    Menu
    Minimize2
    Network
    Pause
    Pencil
    Play
    Plus
    RotateCcw
    Route
    Ruler
    Search
    Server
    Share2
    ShieldCheck
    Signpost
    Siren
    SquareTerminal
    SunMoon
    Tag
    Trash
    TriangleAlert
    Undo2
    Waypoints
    X
}

impl Icon {
    /// Returns the value of `data-icon` that selects the picture.
    pub fn name(self) -> &'static str {
        NAMES[self as usize]
    }
}

#[test]
fn the_style_sheet_has_the_same_icons() {
    let sheet = include_str!("../../../../../static/styles/12-icons.css");
    let drawn: Vec<_> =
        sheet.lines().filter_map(|line| line.strip_prefix("[data-icon=\"")?.split('"').next()).collect();
    assert_eq!(drawn, NAMES);
}
