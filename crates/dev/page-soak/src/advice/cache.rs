//! Compares Watch cache's predictions and ticks with what kubectl prints.

use super::{Verdict, expect, is_healthy};
use crate::page::Page;
use crate::plan::WATCH_WRITES;
use explain_check::Screens;
use predict::cache_request::{CacheRequest, Prediction};
use protocol::query::CacheQuery;
use protocol::query::watch_cache::{Cache, Closed, Delivery, Refusal, Window};
use trace::ReadSource;

fn cache(page: &mut Page, name: &str) -> Option<Cache> {
    page.query(CacheQuery { name: name.into(), window: Window::default() }).ok()
}

/// Runs a command, and returns the JSON arrays that it prints.
fn arrays(page: &mut Page, line: &str) -> Vec<String> {
    page.output_of(line)
        .lines()
        .map(str::trim)
        .filter(|line| line.starts_with('[') && line.ends_with(']'))
        .map(String::from)
        .collect()
}

pub fn ticks(page: &mut Page) -> Verdict {
    let start = page.session.progress().now;
    let printed = arrays(page, WATCH_WRITES);
    let cache = cache(page, "configmaps")?;
    let is_own = |closed| matches!(closed, Some((Closed::Deadline, at)) if at >= start + 3_000_000_000);
    let watcher = cache.watchers.iter().find(|w| w.selectors == "tick" && is_own(w.closed))?;
    // The watch starts with the objects that exist, which are not events of the buffer.
    let mut events =
        cache.events.iter().zip(&watcher.deliveries).filter(|(event, _)| event.revision > watcher.start);
    let agrees = events.all(|(event, delivery)| {
        let revision = format!(",\"{}\"]", event.revision);
        let tick = if let Delivery::Sent(change) = delivery {
            Some(format!("[\"{}\"{revision}", change.name()))
        } else {
            None
        };
        tick.as_ref() == printed.iter().find(|line| line.ends_with(&revision))
    });
    expect(agrees, format!("{watcher:?} printed {printed:?}"))
}

pub fn request(page: &mut Page, screens: &Screens, row: usize) -> Verdict {
    let before = screens.caches.iter().find(|cache| cache.name == "secrets")?;
    let request = *[false, true].map(|is_watch| CacheRequest::all(before, is_watch)).concat().get(row)?;
    let (predicted, start) = (request.predict(before), page.session.progress().now);
    let printed = arrays(page, &request.command(before));
    let after = cache(page, &before.name)?;
    // kubectl repeats a request that gets Retry-After, and the prediction is about the first.
    let read = after.reads.iter().rfind(|read| read.client.is_user() && read.start >= start)?;
    let count = if request.is_watch { printed.len() } else { printed.concat().matches('"').count() / 2 };
    let served = |source| read.code == 200 && read.source == Some(source);
    let returns = |n: u32| served(ReadSource::WatchCache) && count == n as usize;
    let state = |c: &Cache| {
        (c.reflector.clone(), c.is_confirmed, c.loaded, c.count, c.etcd.as_ref().map(|etcd| etcd.ahead))
    };
    let mut errors = screens.values.iter().filter_map(|(_, value)| value.as_ref().ok()?.error.as_ref());
    let is_unencodable = |error: &String| error.contains("error calling MarshalJSON");
    let holds = match predicted {
        // The prediction is about the cache, and not about encoding a damaged object that it returns.
        _ if is_unencodable(&read.error) || request.is_watch && errors.any(is_unencodable) => return None,
        // A prediction holds if nothing else changes.
        _ if state(&after) != state(before) => return None,
        // The page says that these are uncertain.
        Prediction::Unreliable => return None,
        _ if predicted.needs_etcd() && !is_healthy(screens) => return None,
        Prediction::NoResponse => read.code == 0,
        Prediction::NotReady => read.code == 429,
        Prediction::NeedsQuorum => read.code != 200,
        Prediction::FromStore => returns(before.objects) && read.etcd.is_none(),
        Prediction::Latest(n) | Prediction::Replay(n) => returns(n),
        Prediction::Silent => returns(0),
        Prediction::Fallback => read.source == Some(ReadSource::Etcd) && read.waited == "3s",
        Prediction::Snapshot(at) => served(ReadSource::WatchCache) && read.revision == Some(at),
        // An old value may need a key that has been removed.
        Prediction::History(at) => {
            read.source == Some(ReadSource::Etcd) && (read.revision == Some(at) || read.code == 500)
        }
        Prediction::Compacted => read.refusal == Some(Refusal::Compacted),
        Prediction::NotReached(_) | Prediction::Behind(_) => read.code == 504,
        Prediction::TooOld => read.refusal == Some(Refusal::TooOld),
    };
    expect(holds, format!("predicted {predicted:?}, but got {:?} and {read:?}", page.output))
}
