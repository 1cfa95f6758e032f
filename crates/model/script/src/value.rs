//! The small values of the format, which check themselves as they are read.

use protocol::explanation::changes::Verb;
use protocol::lesson::{Part, Track};
use protocol::query::metrics::METRICS;
use protocol::sizing::Tier;
use protocol::{Profile, Topology, ViewKind, WorkloadAction};
use serde::de::value::SeqAccessDeserializer;
use serde::de::{self, Error};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::Value;
use std::fmt;
use std::marker::PhantomData;
use trace::{Phase, Pipeline, Safeguard, Stage};

const SECOND: u64 = 1_000_000_000;

/// A whole number from `MIN` to `MAX`. The default is `MIN`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Number<const MIN: u32, const MAX: u32>(pub u32);

impl<const MIN: u32, const MAX: u32> Number<MIN, MAX> {
    /// Returns the index of what it counts from 1.
    pub fn index(self) -> usize {
        self.0 as usize - 1
    }
}

impl<const MIN: u32, const MAX: u32> Default for Number<MIN, MAX> {
    fn default() -> Self {
        Number(MIN)
    }
}

impl<'de, const MIN: u32, const MAX: u32> Deserialize<'de> for Number<MIN, MAX> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let number = Value::deserialize(deserializer)?.as_u64().and_then(|number| u32::try_from(number).ok());
        let number = number.filter(|number| (MIN..=MAX).contains(number));
        number.map(Number).ok_or_else(|| Error::custom(format!("must be a number from {MIN} to {MAX}")))
    }
}

/// A time of at most an hour, in nanoseconds. It is written as in Go: `5s`, `1500ms`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Duration(pub u64);

impl Duration {
    /// Returns a number of seconds.
    pub const fn seconds(seconds: u64) -> Duration {
        Duration(seconds * SECOND)
    }

    /// Parses a time, unless it is negative or too long.
    pub fn parse(text: &str) -> Option<Duration> {
        let nanos = u64::try_from(gocompat::time::parse_duration(text).ok()?).ok()?;
        (nanos <= 3600 * SECOND).then_some(Duration(nanos))
    }
}

impl fmt::Display for Duration {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        write!(f, "{}s", self.0 as f64 / SECOND as f64)
    }
}

impl Serialize for Duration {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Duration {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let time = Value::deserialize(deserializer)?.as_str().and_then(Duration::parse);
        time.ok_or_else(|| Error::custom("must be a time such as 5s or 1500ms, at most 3600s"))
    }
}

/// A value that is written as its name, such as a view or a stage.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Name<T>(pub T);

/// A type whose values have names in the format.
pub trait Named: Copy + PartialEq {
    /// Returns every value with its name.
    fn all() -> Vec<(Self, &'static str)>;
}

/// The name of one of the [`METRICS`].
pub type Metric = Name<&'static str>;

macro_rules! named {
    ($($type:ty: $all:expr, $name:expr;)*) => {
        $(impl Named for $type {
            fn all() -> Vec<(Self, &'static str)> {
                $all.iter().map(|value| (*value, $name(*value))).collect()
            }
        })*
    };
}

named! {
    Stage: Stage::ALL, Stage::id;
    Phase: phases(), Phase::id;
    Safeguard: Safeguard::ALL, Safeguard::name;
    WorkloadAction: WorkloadAction::ALL, WorkloadAction::name;
    ViewKind: ViewKind::ALL, ViewKind::id;
    Part: Part::ALL, Part::name;
    Track: Track::ALL, Track::id;
    Tier: Tier::ALL, Tier::name;
    Profile: [Profile::Basic, Profile::Kubeadm], |profile| Profile::NAMES[profile as usize];
    Topology: [Topology::Stacked, Topology::External], |topology| Topology::NAMES[topology as usize];
    &'static str: METRICS.map(|metric| metric.name), |name| name;
}

impl Named for Verb {
    fn all() -> Vec<(Verb, &'static str)> {
        Verb::NAMES.into()
    }
}

/// Returns the phases that Overview can show.
fn phases() -> Vec<Phase> {
    let pipelines = [Pipeline::Write, Pipeline::Read, Pipeline::Update].map(Pipeline::phases);
    let mut phases = [&pipelines.concat()[..], &[Phase::Client]].concat();
    phases.sort();
    phases.dedup();
    phases
}

impl<T: Named> Name<T> {
    /// Returns the value that has this name.
    pub fn parse(word: &str) -> Option<Name<T>> {
        T::all().into_iter().find(|(_, name)| *name == word).map(|(value, _)| Name(value))
    }
}

impl<T: Named> Serialize for Name<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        T::all().into_iter().find(|(value, _)| *value == self.0).map(|(_, name)| name).serialize(serializer)
    }
}

impl<'de, T: Named> Deserialize<'de> for Name<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let word = String::deserialize(deserializer)?;
        let names = || T::all().into_iter().map(|(_, name)| name).collect::<Vec<_>>().join(", ");
        Name::parse(&word).ok_or_else(|| Error::custom(format!("{word:?} is not one of {}", names())))
    }
}

/// A value that can be written in a short form, or as the object `T`.
pub(crate) enum Shorthand<T> {
    Short(String),
    /// A text such as `2` or `true`, which YAML reads as another type.
    Unquoted(String),
    Long(T),
}

impl<'de, T: Deserialize<'de>> Deserialize<'de> for Shorthand<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Visitor<T>(PhantomData<T>);

        impl<'de, T: Deserialize<'de>> de::Visitor<'de> for Visitor<T> {
            type Value = Shorthand<T>;

            fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
                f.write_str("a string")
            }

            fn visit_str<E: Error>(self, text: &str) -> Result<Self::Value, E> {
                Ok(Shorthand::Short(text.into()))
            }

            fn visit_i64<E: Error>(self, number: i64) -> Result<Self::Value, E> {
                Ok(Shorthand::Unquoted(number.to_string()))
            }

            fn visit_f64<E: Error>(self, number: f64) -> Result<Self::Value, E> {
                Ok(Shorthand::Unquoted(number.to_string()))
            }

            fn visit_bool<E: Error>(self, value: bool) -> Result<Self::Value, E> {
                Ok(Shorthand::Unquoted(value.to_string()))
            }

            fn visit_newtype_struct<D: Deserializer<'de>>(self, object: D) -> Result<Self::Value, D::Error> {
                T::deserialize(object).map(Shorthand::Long)
            }
        }

        deserializer.deserialize_newtype_struct("", Visitor(PhantomData))
    }
}

/// A string that is not empty, and needs no quotes if it looks like a number.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Scalar(pub String);

impl<'de> Deserialize<'de> for Scalar {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        // An object fails as a `String`.
        let (Shorthand::Short(text) | Shorthand::Unquoted(text) | Shorthand::Long(text)) =
            Shorthand::deserialize(deserializer)?;
        if text.is_empty() { Err(Error::missing_field("")) } else { Ok(Scalar(text)) }
    }
}

/// A list, or one value as a list of one.
#[derive(Clone, Debug, PartialEq)]
pub struct OneOrMore<T>(pub Vec<T>);

impl<T: Serialize> Serialize for OneOrMore<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if let [one] = &self.0[..] { one.serialize(serializer) } else { self.0.serialize(serializer) }
    }
}

impl<'de, T: Deserialize<'de>> Deserialize<'de> for OneOrMore<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Visitor<T>(PhantomData<T>);

        impl<'de, T: Deserialize<'de>> de::Visitor<'de> for Visitor<T> {
            type Value = Vec<T>;

            fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
                f.write_str("an object or a list")
            }

            fn visit_newtype_struct<D: Deserializer<'de>>(self, object: D) -> Result<Vec<T>, D::Error> {
                Ok(vec![T::deserialize(object)?])
            }

            fn visit_seq<A: de::SeqAccess<'de>>(self, items: A) -> Result<Vec<T>, A::Error> {
                Vec::deserialize(SeqAccessDeserializer::new(items))
            }
        }

        deserializer.deserialize_newtype_struct("", Visitor(PhantomData)).map(OneOrMore)
    }
}
