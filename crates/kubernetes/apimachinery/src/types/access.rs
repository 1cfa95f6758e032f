//! What the generated accessors call. `id` is the field's index in its type.

use super::{Element, List, ListMut, Map, MapMut, Marker, Typed};
use crate::catalog::Gvk;
use crate::object::{Struct, Value};
use crate::schema::{FieldId, Kind, TypeId};
use crate::time::Time;
use std::collections::BTreeMap;

pub(super) fn new_struct(ty: TypeId, gvk: Option<[&str; 3]>) -> Struct {
    let mut new = Struct::new(ty);
    if let Some([group, version, kind]) = gvk {
        new.set_gvk(&Gvk::new(group, version, kind));
    }
    new
}

impl Struct {
    pub(super) fn read<T: Element>(&self, id: u16) -> T::Ref<'_> {
        T::read(self.get_id(FieldId(id)))
    }

    pub(super) fn read_optional<T: Element>(&self, id: u16) -> Option<T::Ref<'_>> {
        Some(T::read(Some(self.get_id(FieldId(id))?)))
    }

    pub(super) fn read_time(&self, id: u16) -> Option<Time> {
        Some(self.read::<Time>(id)).filter(|time| !time.is_zero())
    }

    pub(super) fn read_list<T: Element>(&self, id: u16) -> List<'_, T> {
        List::of(self.get_id(FieldId(id)))
    }

    pub(super) fn read_map<T: Element>(&self, id: u16) -> Map<'_, T> {
        Map::of(self.get_id(FieldId(id)))
    }

    pub(super) fn write<T: Element>(&mut self, id: u16, value: impl Into<T>) {
        self.set_id(FieldId(id), value.into().into());
    }

    pub(super) fn write_optional<T: Element>(&mut self, id: u16, value: impl Into<Option<T>>) {
        self.set_id(FieldId(id), value.into().map_or(Value::Null, T::into));
    }

    pub(super) fn write_optional_str<'a>(&mut self, id: u16, value: impl Into<Option<&'a str>>) {
        self.write_optional::<String>(id, value.into().map(str::to_owned));
    }

    pub(super) fn write_time(&mut self, id: u16, value: impl Into<Option<Time>>) {
        let micro = self.ty().field_by_id(FieldId(id)).kind == Kind::MicroTime;
        let truncate = |time: Time| Time { nanos: if micro { time.nanos / 1000 * 1000 } else { 0 }, ..time };
        self.write_optional::<Time>(id, value.into().map(truncate));
    }

    pub(super) fn write_list<T: Element>(&mut self, id: u16, items: impl IntoIterator<Item: Into<T>>) {
        self.write_collection(id, Value::List(items.into_iter().map(|item| item.into().into()).collect()));
    }

    pub(super) fn write_map<T: Element>(
        &mut self,
        id: u16,
        entries: impl IntoIterator<Item = (impl Into<String>, impl Into<T>)>,
    ) {
        // `collect` would instantiate a sort for each type of iterator.
        let mut map = BTreeMap::new();
        for (key, value) in entries {
            map.insert(key.into(), value.into().into());
        }
        self.write_collection(id, Value::Map(map));
    }

    /// Sets a list or map. An empty one becomes nil, unless JSON shows the difference.
    pub(super) fn write_collection(&mut self, id: u16, value: Value) {
        let field = self.ty().field_by_id(FieldId(id));
        self.set_id(
            field.id,
            if field.omitempty && value.is_zero(&field.kind) { Value::Null } else { value },
        );
    }

    pub(super) fn edit_struct<M: Marker>(&mut self, id: u16) -> &mut Typed<M> {
        Typed::wrap_mut(self.struct_entry(id))
    }

    fn struct_entry(&mut self, id: u16) -> &mut Struct {
        self.entry(self.ty().field_by_id(FieldId(id))).as_struct_mut().expect("the field is a struct")
    }

    pub(super) fn edit_list<T: Element>(&mut self, id: u16) -> ListMut<'_, T> {
        ListMut::of(self, FieldId(id))
    }

    pub(super) fn edit_map<T: Element>(&mut self, id: u16) -> MapMut<'_, T> {
        MapMut::of(self, FieldId(id))
    }
}
