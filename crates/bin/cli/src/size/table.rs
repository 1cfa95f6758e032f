//! The `table` format of `etcdscope size`.

use gocompat::tabwriter::TabWriter;
use protocol::sizing::{Measured, Projected, Projection, Quoted, Report, SizingEventKind};

/// Formats bytes in binary units, like the quota.
fn size(bytes: f64) -> String {
    let units = [("GiB", 1 << 30), ("MiB", 1 << 20), ("KiB", 1 << 10)];
    match units.into_iter().find(|(_, unit)| bytes >= f64::from(*unit)) {
        Some((name, unit)) => format!("{:.1} {name}", bytes / f64::from(unit)),
        None => format!("{bytes:.0} B"),
    }
}

fn duration(seconds: u64) -> String {
    match seconds {
        0..120 => format!("{seconds} s"),
        120..7_200 => format!("{:.1} min", seconds as f64 / 60.0),
        7_200..172_800 => format!("{:.1} h", seconds as f64 / 3_600.0),
        _ => format!("{:.1} days", seconds as f64 / 86_400.0),
    }
}

/// Formats a number with a noun whose plural ends in s.
fn count(n: u32, noun: &str) -> String {
    format!("{n} {noun}{}", if n == 1 { "" } else { "s" })
}

/// Aligns and indents rows whose cells are separated by tabs.
fn align(rows: impl IntoIterator<Item = String>) -> String {
    let cells: Vec<Vec<_>> =
        rows.into_iter().map(|row| row.split('\t').map(String::from).collect()).collect();
    TabWriter::table().format_rows(&cells).lines().map(|line| format!("  {line}\n")).collect()
}

fn table(head: &str, rows: impl Iterator<Item = String>) -> String {
    format!("\n{}", align(std::iter::once(head.to_owned()).chain(rows)))
}

fn measured(measured: &Measured) -> String {
    let Measured { parameters: p, summary: s, .. } = measured;
    let marks = |kind| measured.marks.iter().filter(move |mark| mark.kind == kind);
    let latency = s.commit_latency.map_or("no write was acknowledged".to_owned(), |l| {
        format!("p50 {} ms, p90 {} ms, p99 {} ms (latencies of the model)", l.p50_ms, l.p90_ms, l.p99_ms)
    });
    let [total, in_use, quota] =
        [s.db_size_bytes, s.db_size_in_use_bytes, p.quota_bytes()].map(|n| size(n as f64));
    let mut rows = vec![
        format!("Database size:\t{total} ({in_use} in use) of {quota}"),
        format!("Writes:\t{:.1}/s", s.writes.iter().sum::<f64>()),
        format!("Watch events:\t{:.1}/s to clients, {:.1}/s from etcd", s.watch_events, s.etcd_watch_events),
        format!("Reads:\t{:.1}/s from clients, {:.1}/s reaching etcd", s.reads, s.etcd_reads),
        format!("Sent by etcd:\t{}/s", size(s.etcd_sent_bytes)),
        format!("Commit latency:\t{latency}"),
        format!("Compactions:\t{}", marks(SizingEventKind::Compaction).count()),
        format!("Elections:\t{}", marks(SizingEventKind::Election).count()),
    ];
    rows.extend(marks(SizingEventKind::QuotaExceeded).map(|mark| match mark.seconds {
        0 => "Quota exceeded:\tNOSPACE alarm while the objects were created".to_owned(),
        seconds => format!("Quota exceeded:\tNOSPACE alarm after {}", duration(seconds.into())),
    }));
    if let Some(error) = &measured.first_error {
        rows.push(format!("Objects not created:\t{}", measured.objects_not_created));
        rows.push(format!("Failed requests:\t{}", measured.failed_requests));
        rows.push(format!("First error:\t{error}"));
    }
    let resources = measured.resources.iter().map(|r| {
        let (stored, written) = (size(r.stored_bytes as f64), size(r.written_bytes_per_second));
        format!("{}\t{}\t{stored}\t{:.2}\t{written}", r.resource.name(), r.keys, r.writes_per_second)
    });
    format!(
        "MEASURED in the simulation: {}, {}, {}, watch cache {}, {}\n{}{}",
        count(p.nodes, "node"),
        count(p.pods, "Pod"),
        count(p.members, "etcd member"),
        if p.watch_cache { "on" } else { "off" },
        count(p.duration_minutes, "virtual minute"),
        align(rows),
        table("RESOURCE\tKEYS\tSTORED\tWRITES/S\tWRITTEN/S", resources),
    )
}

fn formulas(p: &Projection) -> String {
    let objects: f64 = p.terms.iter().map(|t| f64::from(t.objects) * t.bytes_per_object).sum();
    let changes: f64 = p.terms.iter().map(|t| t.changes_per_second * t.bytes_per_change).sum();
    let [empty, initial, quota] = [p.empty_bytes, p.initial_bytes, p.quota_bytes].map(|n| size(n as f64));
    let (objects, changes, growth) = (size(objects), size(changes), size(p.growth_bytes_per_second));
    let (time, largest) = (duration(p.seconds_to_quota), p.largest.name());
    let mut rows = vec![
        format!(
            "Initial size\t= empty + page overhead × objects\t= {empty} + {:.2} × {objects} = {initial}",
            p.initial_overhead
        ),
        format!("Growth\t= page overhead × changes\t= {:.2} × {changes}/s = {growth}/s", p.growth_overhead),
        format!(
            "Time to quota, uncompacted\t= (quota − initial size) ÷ growth\t= ({quota} − {initial}) ÷ {growth}/s = {time}"
        ),
    ];
    if let (Some(seconds), Some(steady)) = (p.history_seconds, p.steady_bytes) {
        rows.push(format!(
            "Steady size, compacted\t= initial size + growth × 2 intervals\t= {initial} + {growth}/s × {seconds} s = {}",
            size(steady as f64)
        ));
    }
    let outcome = match (p.reaches_quota, p.seconds_to_quota) {
        (true, 0) => "The objects alone exceed the quota".to_owned(),
        (true, _) => format!("The database reaches the quota after {time}"),
        (false, _) => "Compaction keeps the database below the quota".to_owned(),
    };
    format!("  {outcome}. The largest resource is {largest}.\n\n{}", align(rows))
}

fn projected(Projected { requested, larger }: &Projected) -> String {
    let terms = requested.terms.iter().map(|t| {
        format!(
            "{}\t{}\t{:.0}\t{:.2}\t{:.0}\t{:.0} %",
            t.resource.name(),
            t.objects,
            t.bytes_per_object,
            t.changes_per_second,
            t.bytes_per_change,
            t.growth_share * 100.0
        )
    });
    let clusters = std::iter::once(requested).chain(larger).map(|p| {
        let (initial, growth) = (size(p.initial_bytes as f64), size(p.growth_bytes_per_second));
        let steady = p.steady_bytes.map_or("<none>".to_owned(), |bytes| size(bytes as f64));
        let time = if p.reaches_quota { duration(p.seconds_to_quota) } else { "never".to_owned() };
        format!("{}\t{}\t{initial}\t{growth}/s\t{steady}\t{time}\t{}", p.nodes, p.pods, p.largest.name())
    });
    format!(
        "PROJECTED from the measurements: {}, {}\n{}{}{}",
        count(requested.nodes, "node"),
        count(requested.pods, "Pod"),
        formulas(requested),
        table("RESOURCE\tOBJECTS\tBYTES/OBJECT\tCHANGES/S\tBYTES/CHANGE\tSHARE OF GROWTH", terms),
        table("NODES\tPODS\tINITIAL SIZE\tGROWTH\tSTEADY SIZE\tTIME TO QUOTA\tLARGEST", clusters),
    )
}

fn quoted(quoted: &Quoted) -> String {
    let rows = quoted.rows.iter().map(|r| {
        let cluster = format!("{}\t{}–{}\t≤ {}", r.tier.name(), r.min_nodes, r.max_nodes, r.max_pods);
        format!("{cluster}\t{}\t{}\t{} GB\t{} GB", r.members, r.cpus, r.memory_gb, r.ssd_gb)
    });
    let covering = match quoted.tier {
        Some(tier) => format!("The {} tier covers this cluster.", tier.name()),
        None => "This cluster is larger than every tier.".to_owned(),
    };
    let table = table("TIER\tNODES\tPODS\tMEMBERS\tCPUS\tMEMORY\tSSD", rows);
    format!("QUOTED from the source articles, not measured: hardware for etcd\n  {covering}\n{table}")
}

pub fn report(report: &Report) -> String {
    [measured(&report.measured), projected(&report.projected), quoted(&report.quoted)].join("\n")
}
