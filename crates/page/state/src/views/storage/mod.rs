//! What is selected in the Storage view.

pub mod page_map;
pub mod page_scale;

use protocol::lesson::StorageTab;
use protocol::query::storage::PageRef;

/// The number of pages in a zoomed page map.
pub const ZOOMED_PAGES: u64 = 512;

/// A list of what takes space in the file, or of what needs attention.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Listing {
    /// Space by resource.
    #[default]
    Resources,
    /// Space by namespace.
    Namespaces,
    /// The keys with the largest values.
    LargestKeys,
    /// The keys with the most revisions.
    MostRewrittenKeys,
    /// Secrets that are stored as plaintext.
    UnencryptedSecrets,
    /// Values that cannot be decoded.
    Undecodable,
    /// The versions in which objects are stored. Only an opened file has this list.
    Versions,
}

/// The selection of the Storage view.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StorageSelection {
    /// The index of the member.
    pub member: usize,
    /// What the detail shows.
    pub tab: StorageTab,
    /// The list in the Space tab.
    pub listing: Listing,
    /// The selected page.
    pub page: Option<PageRef>,
    /// The page map shows only the pages around the selected one.
    pub zoomed: bool,
}

/// A change to the [`StorageSelection`].
#[derive(Clone)]
pub enum StorageAction {
    /// Selects a member by index.
    Member(usize),
    /// Selects a tab.
    Tab(StorageTab),
    /// Selects a list, and shows its tab.
    Listing(Listing),
    /// Selects a page, and shows its tab.
    Page(Option<PageRef>),
    /// Zooms the page map in or out.
    Zoom(bool),
}

impl StorageSelection {
    /// Applies an action.
    pub fn apply(&mut self, action: StorageAction) {
        match action {
            StorageAction::Member(member) => {
                // Page IDs differ between members, but a key can be found in each.
                self.page.take_if(|page| matches!(page, PageRef::Id(_)));
                (self.member, self.zoomed) = (member, false);
            }
            StorageAction::Tab(tab) => self.tab = tab,
            StorageAction::Listing(listing) => (self.listing, self.tab) = (listing, StorageTab::Space),
            StorageAction::Page(page) => {
                self.zoomed &= page.is_some();
                self.tab = if page.is_some() { StorageTab::Pages } else { self.tab };
                self.page = page;
            }
            StorageAction::Zoom(zoomed) => self.zoomed = zoomed,
        }
    }
}
