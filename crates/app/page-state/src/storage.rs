//! What is selected in the Storage view.

use protocol::lesson::StorageTab;
use protocol::query::storage::PageRef;

/// The number of pages in a zoomed page map.
pub const ZOOMED_PAGES: u64 = 512;

/// A list of what takes space in the file, or of what needs attention.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Listing {
    #[default]
    Resources,
    Namespaces,
    LargestKeys,
    MostRewrittenKeys,
    UnencryptedSecrets,
    Undecodable,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StorageSelection {
    /// The index of the member.
    pub member: usize,
    /// The section that is shown if there is no space for all of them.
    pub tab: StorageTab,
    pub listing: Listing,
    pub page: Option<PageRef>,
    /// The page map shows only the pages around the selected one.
    pub zoomed: bool,
}

pub enum StorageAction {
    Member(usize),
    Tab(StorageTab),
    Listing(Listing),
    Page(Option<PageRef>),
    Zoom(bool),
}

impl StorageSelection {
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
