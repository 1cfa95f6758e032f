//! File management: the editor's buttons, the file list, and the dialog for operations that need user input.

mod buttons;
mod dialog;
mod list;
mod name_form;

pub use buttons::{FileButtons, files_button};
pub use dialog::FileDialog;
pub use list::FileList;
