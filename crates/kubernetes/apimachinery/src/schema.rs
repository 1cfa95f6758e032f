//! The wire schema of every built-in type, generated from the released Go types by
//! `tests/conformance/schema`.
//!
//! `data/schema.tsv` has a `T` line per struct type, followed by an `F` line per field, and a `K` line per
//! registered kind. Fields of inlined structs (`VolumeSource` in `Volume`) are flattened into their parent,
//! as in JSON; [`Field::wrappers`] lists the messages that enclose them in protobuf.

use indexmap::IndexMap;
use std::sync::OnceLock;

static DATA: &str = include_str!("../data/schema.tsv");

/// Index of a struct type in the [`Schema`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct TypeId(pub u16);

/// Index of a field in [`Type::fields`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct FieldId(pub u16);

/// The type of a field, ignoring pointers (see [`Field::pointer`]).
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Kind {
    /// `bool`: a varint of 0 or 1.
    Bool,
    /// `int32`; a varint of the value as an int64.
    Int32,
    /// `int64`.
    Int64,
    /// `uint32`.
    UInt32,
    /// `uint64`.
    UInt64,
    /// `float64`: eight bytes, little endian.
    Float64,
    /// `string` and named string types.
    Str,
    /// `[]byte`: base64 in JSON
    Bytes,
    /// metav1.Time: seconds
    Time,
    /// metav1.MicroTime: microseconds
    MicroTime,
    /// metav1.Duration: int64 nanoseconds, Go's text in JSON
    Duration,
    /// `resource.Quantity`: a string, wrapped in a message in protobuf.
    Quantity,
    /// `intstr.IntOrString`: a number or string in JSON; a message with both fields in protobuf.
    IntOrString,
    /// runtime.RawExtension: raw JSON
    RawExtension,
    /// metav1.FieldsV1: raw JSON
    FieldsV1,
    /// apiextensions JSON: raw JSON
    Json,
    /// A JSONSchemaProps or a list of them.
    PropsOrArray(TypeId),
    /// A JSONSchemaProps or a boolean.
    PropsOrBool(TypeId),
    /// A JSONSchemaProps or a list of strings.
    PropsOrStrings(TypeId),
    /// A nested struct.
    Struct(TypeId),
    /// A slice; a repeated field in protobuf.
    List(Box<Kind>),
    /// A slice that protobuf wraps in a message (`ExtraValue`, `Verbs`).
    WrappedList(Box<Kind>),
    /// A map with string keys.
    Map(Box<Kind>),
}

impl Kind {
    /// Returns the element kind of a list or map.
    pub fn elem(&self) -> Option<&Kind> {
        match self {
            Kind::List(k) | Kind::WrappedList(k) | Kind::Map(k) => Some(k),
            _ => None,
        }
    }
    /// Returns true for `[]T`.
    pub fn is_list(&self) -> bool {
        matches!(self, Kind::List(_) | Kind::WrappedList(_))
    }
    /// Returns whether protobuf encodes the type as a nested message.
    pub(crate) fn is_message(&self) -> bool {
        !matches!(
            self,
            Kind::Bool
                | Kind::Int32
                | Kind::Int64
                | Kind::UInt32
                | Kind::UInt64
                | Kind::Float64
                | Kind::Str
                | Kind::Bytes
                | Kind::List(_)
                | Kind::Map(_)
        )
    }
}

/// A field of a struct type.
#[derive(Debug)]
pub struct Field {
    /// Index within the parent type.
    pub id: FieldId,
    /// Protobuf field number within the innermost wrapper; 0 for JSON-only fields.
    pub number: u32,
    /// The name in JSON.
    pub name: &'static str,
    /// The field's type.
    pub kind: Kind,
    /// Whether the Go field is a pointer, which distinguishes unset from zero.
    pub pointer: bool,
    /// The `omitempty` JSON tag option.
    pub omitempty: bool,
    /// The `omitzero` JSON tag option, used for timestamps.
    pub omitzero: bool,
    /// Required in the published OpenAPI schema.
    pub required: bool,
    /// Go type name used in error messages, such as `[]v1.Container`.
    pub go_type: &'static str,
    elem_go: &'static str,
    /// The `listType` or `mapType` marker: `atomic`, `set`, `map`, `granular` or empty.
    pub list_type: &'static str,
    /// Fields that identify an element of a `listType=map` list.
    pub list_keys: Vec<&'static str>,
    /// `patchStrategy` tag: `merge`, `replace`, `retainKeys`, `merge,retainKeys` or empty
    pub patch_strategy: &'static str,
    /// `patchMergeKey` tag: the field that identifies an element in a strategic merge patch.
    pub merge_key: &'static str,
    /// Inlined structs around the field, outermost first: protobuf number (0: none) and Go name.
    pub wrappers: Vec<(u32, &'static str)>,
    /// The published default, as JSON text, or empty.
    pub default: &'static str,
    /// Values of a string enumeration, sorted.
    pub enum_values: Vec<&'static str>,
    go_name: &'static str,
}

impl Field {
    /// Returns the Go field name, which is usually the capitalized JSON name.
    pub fn go_name(&self) -> String {
        if !self.go_name.is_empty() {
            return self.go_name.to_owned();
        }
        let mut letters = self.name.chars();
        letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect()
    }
    /// Returns go's name of an element's type, for lists and maps.
    pub(crate) fn elem_go_type(&self) -> &'static str {
        if !self.elem_go.is_empty() {
            return self.elem_go;
        }
        elem_of_go_type(self.go_type)
    }
    /// Returns whether the Go zero value is nil: true for pointers, slices and maps.
    pub fn nilable(&self) -> bool {
        self.pointer || matches!(self.kind, Kind::List(_) | Kind::WrappedList(_) | Kind::Map(_) | Kind::Bytes)
    }
}

/// `[]T` → `T`, `map[K]T` → `T`.
pub(crate) fn elem_of_go_type(t: &'static str) -> &'static str {
    if let Some(e) = t.strip_prefix("[]") {
        return e;
    }
    match t.strip_prefix("map[").and_then(|m| m.split_once(']')) {
        Some((_, e)) => e,
        None => t,
    }
}

/// One field of a protobuf message. Steps are encoded in ascending field number.
#[derive(Debug)]
pub(crate) enum ProtoStep {
    Field {
        number: u32,
        id: FieldId,
    },
    /// An inlined struct: a message holding some of the parent's fields.
    Wrapper {
        number: u32,
        go_name: &'static str,
        steps: Vec<ProtoStep>,
    },
}

impl ProtoStep {
    pub(crate) fn number(&self) -> u32 {
        let (ProtoStep::Field { number, .. } | ProtoStep::Wrapper { number, .. }) = self;
        *number
    }
}

/// A Go struct of the API.
#[derive(Debug)]
pub struct Type {
    /// Index for [`Schema::ty`].
    pub id: TypeId,
    /// Qualified name, such as `core/v1.Pod`.
    pub name: &'static str,
    /// Go type name used in error messages, such as `v1.Pod`.
    pub go_type: &'static str,
    /// `structType=atomic`: one owner for all its fields.
    pub atomic: bool,
    /// Fields in JSON order, including those of inlined structs.
    pub fields: Vec<Field>,
    /// The `metadata` field, if it is an `ObjectMeta`.
    pub object_meta: Option<FieldId>,
    go_name: &'static str,
    names: FieldIndex,
    /// In protobuf order.
    pub(crate) steps: Vec<ProtoStep>,
}

impl Type {
    /// Looks up a field by its case-sensitive JSON name.
    pub fn field(&self, name: &str) -> Option<&Field> {
        let mut slot = FieldIndex::hash(name);
        loop {
            // A free slot is beyond the last field.
            let field = self.fields.get(usize::from(self.names.0[slot & (self.names.0.len() - 1)]))?;
            if field.name == name {
                return Some(field);
            }
            slot += 1;
        }
    }
    /// Returns the field of that id.
    pub fn field_by_id(&self, id: FieldId) -> &Field {
        &self.fields[usize::from(id.0)]
    }
    /// Returns the Go name without its package: `Pod`.
    pub fn go_name(&self) -> &'static str {
        self.go_name
    }
}

/// Open-addressing hash index from field name to position. Each request does hundreds of lookups.
#[derive(Debug)]
struct FieldIndex(Box<[u16]>);

impl FieldIndex {
    const FREE: u16 = u16::MAX;

    fn of(fields: &[Field]) -> FieldIndex {
        let mut slots = vec![FieldIndex::FREE; (2 * fields.len() + 1).next_power_of_two()];
        for (i, f) in fields.iter().enumerate() {
            let mut at = FieldIndex::hash(f.name);
            while slots[at & (slots.len() - 1)] != FieldIndex::FREE {
                at += 1;
            }
            let last = slots.len() - 1;
            slots[at & last] = i as u16;
        }
        FieldIndex(slots.into())
    }

    fn hash(name: &str) -> usize {
        let b = name.as_bytes();
        let at = |i: usize| usize::from(b.get(i).copied().unwrap_or(0));
        b.len() + 5 * at(0) + 7 * at(b.len() / 2) + 3 * at(b.len().saturating_sub(1))
    }
}

/// All types. Each is parsed on first use, because a typical session needs only a tenth of them.
pub struct Schema {
    types: Vec<OnceLock<Type>>,
    /// The unparsed lines of each type.
    lines: Vec<&'static str>,
    names: IndexMap<&'static str, TypeId>,
    /// Sorted by group, version, kind.
    kinds: Vec<(&'static str, &'static str, &'static str, TypeId)>,
    /// The Go modules from which the table was generated.
    pub provenance: Vec<&'static str>,
}

impl Schema {
    /// Returns a type, parsing it on first use.
    pub fn ty(&self, id: TypeId) -> &Type {
        let i = usize::from(id.0);
        self.types[i].get_or_init(|| parse_type(id, self.lines[i], &self.names))
    }
    /// Returns the type named as in [`Type::name`].
    pub fn by_name(&self, name: &str) -> Option<&Type> {
        self.names.get(name).map(|id| self.ty(*id))
    }
    /// Looks up a registered kind. The metav1 kinds (Status, ListOptions, …) exist in every group.
    pub fn kind(&self, group: &str, version: &str, kind: &str) -> Option<&Type> {
        let find = |g: &str, v: &str| {
            let i = self.kinds.binary_search_by(|(a, b, c, _)| (*a, *b, *c).cmp(&(g, v, kind))).ok()?;
            Some(self.kinds[i].3)
        };
        find(group, version)
            .or_else(|| {
                let id = find("", "v1")?;
                self.ty(id).name.starts_with("meta/v1.").then_some(id)
            })
            .map(|id| self.ty(id))
    }
    /// Returns all types in file order.
    pub fn types(&self) -> impl ExactSizeIterator<Item = &Type> {
        (0..self.types.len() as u16).map(|i| self.ty(TypeId(i)))
    }
    /// Returns all registered kinds: group, version, kind, type.
    pub fn kinds(&self) -> impl Iterator<Item = (&'static str, &'static str, &'static str, TypeId)> + '_ {
        self.kinds.iter().copied()
    }
}

/// Returns the global schema, indexing it on first use.
pub fn schema() -> &'static Schema {
    static SCHEMA: OnceLock<Schema> = OnceLock::new();
    SCHEMA.get_or_init(|| load(DATA))
}

fn load(text: &'static str) -> Schema {
    let mut names = IndexMap::new();
    let mut lines = Vec::new();
    let mut kinds = Vec::new();
    let mut provenance = Vec::new();
    let mut at = 0;
    // Offset of the current type's `T` line.
    let mut type_start = None;
    for line in text.split_inclusive('\n') {
        if !line.starts_with("F\t") {
            lines.extend(type_start.take().map(|from| &text[from..at]));
        }
        if let Some(r) = line.strip_prefix("T\t") {
            names.insert(r.trim_end().split('\t').next().unwrap_or(""), TypeId(names.len() as u16));
            type_start = Some(at);
        } else if let Some(r) = line.strip_prefix("K\t") {
            let mut col = r.trim_end_matches('\n').split('\t');
            let mut col = || col.next().unwrap_or("");
            kinds.push((col(), col(), col(), col()));
        } else if let Some(p) = line.strip_prefix("# ") {
            provenance.push(p.trim_end());
        }
        at += line.len();
    }
    lines.extend(type_start.map(|from| &text[from..]));
    let mut kinds: Vec<_> = kinds.into_iter().map(|(g, v, k, ty)| (g, v, k, names[ty])).collect();
    kinds.sort_unstable();
    Schema { types: lines.iter().map(|_| OnceLock::new()).collect(), lines, names, kinds, provenance }
}

/// Parses a `T` line and the `F` lines after it.
fn parse_type(id: TypeId, text: &'static str, names: &IndexMap<&'static str, TypeId>) -> Type {
    let mut lines = text.lines();
    let mut head = lines.next().unwrap_or("").split('\t').skip(1);
    let (name, go_type) = (head.next().unwrap_or(""), head.next().unwrap_or(""));
    let atomic = head.next() == Some("atomic");
    let fields: Vec<Field> =
        lines.enumerate().map(|(i, line)| parse_field(FieldId(i as u16), line, names)).collect();
    let numbered: Vec<&Field> = fields.iter().filter(|f| f.number != 0).collect();
    let steps = steps(&numbered, 0);
    let go_name = go_type.rsplit('.').next().unwrap_or(go_type);
    let is_object_meta =
        |f: &&Field| f.name == "metadata" && f.kind == Kind::Struct(names["meta/v1.ObjectMeta"]);
    let object_meta = fields.iter().find(is_object_meta).map(|f| f.id);
    Type { id, name, go_type, go_name, atomic, object_meta, names: FieldIndex::of(&fields), steps, fields }
}

fn parse_field(id: FieldId, line: &'static str, names: &IndexMap<&'static str, TypeId>) -> Field {
    let mut c = line.split('\t').skip(1);
    let mut col = || c.next().unwrap_or("");
    let number = col().parse().expect("field number");
    let name = col();
    let flags = col();
    let kind = parse_kind(col(), names);
    let go_type = col();
    let elem_go = col();
    let list_type = col();
    let list_keys = list(col());
    let patch_strategy = col();
    let merge_key = col();
    let wrappers = col();
    let default = col();
    let enum_values = list(col());
    let go_name = col();
    Field {
        id,
        number,
        name,
        kind,
        pointer: flags.contains('p'),
        omitempty: flags.contains('o'),
        omitzero: flags.contains('z'),
        required: flags.contains('r'),
        go_type,
        elem_go,
        list_type,
        list_keys,
        patch_strategy,
        merge_key,
        wrappers: wrappers
            .split('/')
            .filter_map(|w| w.split_once(':'))
            .map(|(n, g)| (n.parse().expect("wrapper number"), g))
            .collect(),
        default,
        enum_values,
        go_name,
    }
}

/// Computes the encoding order of fields that share their first `depth` wrappers.
fn steps(fields: &[&Field], depth: usize) -> Vec<ProtoStep> {
    let mut out: Vec<ProtoStep> = Vec::new();
    let mut i = 0;
    while i < fields.len() {
        let f = fields[i];
        match f.wrappers.get(depth) {
            None => {
                out.push(ProtoStep::Field { number: f.number, id: f.id });
                i += 1;
            }
            Some(w) => {
                let n = fields[i..].iter().take_while(|g| g.wrappers.get(depth) == Some(w)).count();
                let inner = steps(&fields[i..i + n], depth + 1);
                if w.0 != 0 {
                    out.push(ProtoStep::Wrapper { number: w.0, go_name: w.1, steps: inner });
                }
                i += n;
            }
        }
    }
    out.sort_by_key(ProtoStep::number);
    out
}

fn list(s: &'static str) -> Vec<&'static str> {
    if s.is_empty() { Vec::new() } else { s.split(',').collect() }
}

fn parse_kind(s: &'static str, names: &IndexMap<&'static str, TypeId>) -> Kind {
    if let Some(e) = s.strip_prefix("[]") {
        return Kind::List(Box::new(parse_kind(e, names)));
    }
    if let Some(e) = s.strip_prefix("~[]") {
        return Kind::WrappedList(Box::new(parse_kind(e, names)));
    }
    if let Some(e) = s.strip_prefix("map:") {
        return Kind::Map(Box::new(parse_kind(e, names)));
    }
    let (word, ty) = s.split_once('@').unwrap_or((s, ""));
    let id = || names[ty];
    match word {
        "" => Kind::Struct(id()),
        "bool" => Kind::Bool,
        "int32" => Kind::Int32,
        "int64" => Kind::Int64,
        "uint32" => Kind::UInt32,
        "uint64" => Kind::UInt64,
        "float64" => Kind::Float64,
        "string" => Kind::Str,
        "bytes" => Kind::Bytes,
        "time" => Kind::Time,
        "microtime" => Kind::MicroTime,
        "duration" => Kind::Duration,
        "quantity" => Kind::Quantity,
        "intorstring" => Kind::IntOrString,
        "rawextension" => Kind::RawExtension,
        "fieldsv1" => Kind::FieldsV1,
        "json" => Kind::Json,
        "props-or-array" => Kind::PropsOrArray(id()),
        "props-or-bool" => Kind::PropsOrBool(id()),
        "props-or-strings" => Kind::PropsOrStrings(id()),
        w => panic!("kind {w} of the schema file is not known"),
    }
}
