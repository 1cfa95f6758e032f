//! How much room the parts of the frame have, as the styles give it to them.

use crate::state::view::{Panel, View};

/// Rows of bytes that the inspector's lower half has room for, below the bars and above the terminals.
pub fn inspector_rows(height: i32) -> usize {
    let below_bars = height - 172 - 52;
    ((below_bars * 44 / 100 - 64) / 20).clamp(4, 60) as usize
}

/// Height of the terminals, px: what a person has chosen, else what the window has room for.
pub fn terminal_height(view: &View, width: i32, height: i32) -> i32 {
    match view.terminals {
        0 if height < 760 => 84,
        0 if width >= 1680 => 144,
        0 => 112,
        chosen => chosen.min(height / 2),
    }
}

/// The inspector has no place of its own beside the stage: it is a drawer.
pub fn drawn(view: &View, width: i32) -> bool {
    let least = match view.panel {
        None => 1280,
        Some(Panel::Files) => 1400,
        Some(_) => 1680,
    };
    view.view_kind.wide() || width < least
}

/// Inspector and open panel, px: what the stage does not have. Beside a panel that is read the inspector is folded.
pub fn beside(view: &View, width: i32) -> i32 {
    let folded = view.panel.is_some_and(|p| p != Panel::Files) && width < 1680 && !view.drawer;
    let inspector = if width < 1280 || folded { 0 } else { 440 };
    inspector + if width >= 1280 && view.panel.is_some() { 380 } else { 0 }
}
