//! `-o go-template`: Go's `text/template` with kubectl's functions.
//!
//! Output such as `<no value>` and `can't evaluate field …` depends on Go's value semantics, which the
//! unmaintained `gtmpl` crate lacks.
//!
//! Not modelled here: complex numbers, and templates that run for millions of steps.

mod exec;
mod format;
mod funcs;
mod lex;
mod literal;
mod parse;
mod raw;
#[cfg(test)]
mod tests;

use apimachinery::json::Json;
use apimachinery::patch::go_value;
use gocompat::strconv::quote;
pub(crate) use raw::bytes;

/// A parsed template.
#[derive(Clone, Debug)]
pub(crate) struct Template {
    text: String,
    trees: parse::Trees,
    /// `--allow-missing-template-keys=false`
    strict: bool,
}

/// The partial output and the error of a failed execution.
#[derive(Debug, PartialEq)]
pub(crate) struct ExecError {
    pub(crate) printed: String,
    pub(crate) error: String,
}

impl Template {
    /// Parses a template. Errors match Go's.
    pub(crate) fn parse(text: &str) -> Result<Template, String> {
        Ok(Template { trees: parse::parse(text)?, text: text.to_owned(), strict: false })
    }

    /// Sets whether missing keys are errors.
    pub(crate) fn strict(self, strict: bool) -> Template {
        Template { strict, ..self }
    }

    pub(crate) fn execute(&self, object: &Json) -> Result<String, ExecError> {
        exec::run(&self.trees, &self.text, object, self.strict)
    }

    /// Prints an object whose JSON is `raw`, adding kubectl's debugging output on failure.
    pub(crate) fn printed(&self, object: &Json, raw: &dyn Fn() -> String) -> Result<String, ExecError> {
        self.execute(object).map_err(|f| {
            let printed = format!(
                "{}Error executing template: {}. Printing more information for debugging the template:\n\ttemplate \
                 was:\n\t\t{}\n\traw data was:\n\t\t{}\n\tobject given to template engine was:\n\t\t{}\n\n",
                f.printed,
                f.error,
                self.text,
                raw(),
                go_value(object)
            );
            let error =
                format!("error executing template {}: {}", quote(&self.text), f.error);
            ExecError { printed, error }
        })
    }
}
