//! Patch strategy and merge key of a field, looked up as `strategicpatch.LookupPatchMeta` does, from Go's structs
//! or from the published OpenAPI.

use super::PatchError;
use crate::catalog::Gvk;
use crate::schema::{Field, Kind, TypeId, schema};
use gocompat::strconv::quote;

/// The source of patch metadata.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rules {
    /// `PatchMetaFromStruct`: used by the API server and as kubectl's fallback. Names are case-insensitive.
    GoStructs,
    /// `PatchMetaFromOpenAPIV3`: kubectl's first choice.
    OpenApiV3,
}

/// Patch metadata for one level of an object.
#[derive(Clone, Copy, Debug)]
pub(super) struct Meta {
    kind: Of,
    pointer: bool,
    /// Go's name without package
    name: &'static str,
    rules: Rules,
}

#[derive(Clone, Copy, Debug)]
enum Of {
    Root(TypeId),
    Kind(&'static Kind),
}

/// A field's `patchStrategy` without `retainKeys`, and its `patchMergeKey`.
#[derive(Clone, Copy, Debug)]
pub(super) struct Strategy {
    pub(super) merge: bool,
    pub(super) replace: bool,
    pub(super) retain_keys: bool,
    pub(super) merge_key: &'static str,
}

static BYTE: Kind = Kind::UInt32;

impl Meta {
    pub(super) fn of(gvk: &Gvk, rules: Rules) -> Option<Meta> {
        let ty = schema().kind(&gvk.group, &gvk.version, &gvk.kind)?;
        Some(Meta { kind: Of::Root(ty.id), pointer: false, name: ty.go_name(), rules })
    }

    /// `reflect.Kind`, or the OpenAPI type.
    pub(super) fn kind_name(&self) -> &'static str {
        if self.rules == Rules::GoStructs && self.pointer {
            return "ptr";
        }
        self.bare_kind()
    }

    fn bare_kind(&self) -> &'static str {
        let structs = self.rules == Rules::GoStructs;
        match self.kind {
            Of::Root(_) => {
                if structs {
                    "struct"
                } else {
                    "object"
                }
            }
            Of::Kind(k) => match k {
                Kind::Bool if structs => "bool",
                Kind::Bool => "boolean",
                Kind::Int32 if structs => "int32",
                Kind::Int64 if structs => "int64",
                Kind::UInt32 if structs => "uint32",
                Kind::UInt64 if structs => "uint64",
                Kind::Float64 if structs => "float64",
                Kind::Int32 | Kind::Int64 | Kind::UInt32 | Kind::UInt64 => "integer",
                Kind::Float64 => "number",
                Kind::Str => "string",
                Kind::Bytes | Kind::List(_) | Kind::WrappedList(_) if structs => "slice",
                Kind::Map(_) if structs => "map",
                _ if structs => "struct",
                Kind::Bytes | Kind::Time | Kind::MicroTime | Kind::Duration => "string",
                Kind::List(_) | Kind::WrappedList(_) => "array",
                Kind::Struct(_) | Kind::Map(_) | Kind::RawExtension | Kind::FieldsV1 => "object",
                _ => "Struct",
            },
        }
    }

    fn type_id(&self) -> Option<TypeId> {
        match self.kind {
            Of::Root(id) | Of::Kind(&Kind::Struct(id)) => Some(id),
            Of::Kind(_) => None,
        }
    }

    fn field(&self, key: &str) -> Result<&'static Field, PatchError> {
        let fields = self.type_id().map_or(&[][..], |id| &schema().ty(id).fields);
        if self.rules == Rules::OpenApiV3 {
            let found = fields.iter().find(|f| f.name == key);
            return found.ok_or_else(|| PatchError::Strategic(format!("unable to find api field \"{key}\"")));
        }
        let bare = self.bare_kind();
        if bare != "struct" {
            let text = format!("merging an object in json but data type is not struct, instead is: {bare}");
            return Err(PatchError::Strategic(text));
        }
        let exact = fields.iter().find(|f| f.name == key);
        exact.or_else(|| fields.iter().find(|f| f.name.eq_ignore_ascii_case(key))).ok_or_else(|| {
            PatchError::Strategic(format!(
                "unable to find api field in struct {} for the json field {}",
                self.name,
                quote(key)
            ))
        })
    }

    /// `LookupPatchMetadataForStruct`: the field's type and strategy.
    pub(super) fn member(&self, key: &str) -> Result<(Meta, Strategy), PatchError> {
        let f = self.field(key)?;
        let name = bare_name(f.go_type);
        let meta = Meta { kind: Of::Kind(&f.kind), pointer: f.pointer, name, rules: self.rules };
        Ok((meta, strategy(f)))
    }

    /// `LookupPatchMetadataForSlice`: the type of the field's elements, and the field's strategy.
    pub(super) fn list(&self, key: &str) -> Result<(Meta, Strategy), PatchError> {
        let f = self.field(key)?;
        let elem = match &f.kind {
            Kind::List(e) | Kind::WrappedList(e) => &**e,
            Kind::Bytes => &BYTE,
            other if self.rules == Rules::OpenApiV3 || f.pointer => other,
            _ => {
                let text = format!("expected slice or array type, but got: {}", self.kind_name());
                return Err(PatchError::Strategic(text));
            }
        };
        if self.rules == Rules::GoStructs
            && (elem.is_list() || matches!(elem, Kind::Bytes))
            && f.kind.is_list()
        {
            return Err(PatchError::Strategic("unexpected slice of slice".into()));
        }
        let go = f.elem_go_type();
        let meta = Meta {
            kind: Of::Kind(elem),
            pointer: go.starts_with('*'),
            name: bare_name(go),
            rules: self.rules,
        };
        Ok((meta, strategy(f)))
    }
}

fn bare_name(go_type: &'static str) -> &'static str {
    go_type.rsplit('.').next().unwrap_or(go_type)
}

fn strategy(f: &'static Field) -> Strategy {
    let has = |s: &str| f.patch_strategy.split(',').any(|t| t == s);
    Strategy {
        merge: has("merge"),
        replace: has("replace"),
        retain_keys: has("retainKeys"),
        merge_key: f.merge_key,
    }
}

/// How a patch merges the lists at one level of an object. The default, that of a JSON merge patch, replaces them all.
#[derive(Clone, Copy, Debug, Default)]
pub struct MergeSchema(Option<Meta>);

impl MergeSchema {
    /// Returns the schema of a strategic merge patch for a kind.
    pub fn strategic(gvk: &Gvk) -> MergeSchema {
        MergeSchema(Meta::of(gvk, Rules::OpenApiV3))
    }

    /// Returns the schema of the map in the field `name`.
    #[must_use]
    pub fn member(self, name: &str) -> MergeSchema {
        MergeSchema(self.0.and_then(|meta| Some(meta.member(name).ok()?.0)))
    }

    /// Returns the schema of the items of the list in the field `name`, and their merge key, which is empty for
    /// scalars. Returns `None` if a patch replaces the list as a whole.
    pub fn merged_list(self, name: &str) -> Option<(MergeSchema, &'static str)> {
        let (items, strategy) = self.0?.list(name).ok()?;
        strategy.merge.then_some((MergeSchema(Some(items)), strategy.merge_key))
    }
}
