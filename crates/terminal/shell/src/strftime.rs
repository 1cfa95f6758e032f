//! `strftime`, for `printf` and `date`.

pub use gocompat::time::days_from_civil;

/// A calendar date and time at a UTC offset.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Civil {
    /// Gregorian year.
    pub year: i64,
    /// 1 to 12.
    pub month: u32,
    /// 1 to 31.
    pub day: u32,
    /// 0 to 23.
    pub hour: u32,
    /// 0 to 59.
    pub minute: u32,
    /// 0 to 59.
    pub second: u32,
    /// Nanoseconds within the second.
    pub nanos: u32,
    /// 0 is Sunday.
    pub weekday: u32,
    /// 1 is the first of January.
    pub yearday: u32,
}

/// English month names.
pub const MONTHS: [&str; 12] = [
    "January",
    "February",
    "March",
    "April",
    "May",
    "June",
    "July",
    "August",
    "September",
    "October",
    "November",
    "December",
];
const DAYS: [&str; 7] = ["Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday"];

/// Converts Unix nanoseconds to a calendar date and time.
pub fn civil(nanos: i64, offset_seconds: i64) -> Civil {
    let total = nanos.div_euclid(1_000_000_000) + offset_seconds;
    let days = total.div_euclid(86_400);
    let (year, month, day, hour, minute, second) = gocompat::time::civil(total);
    Civil {
        year,
        month,
        day,
        hour,
        minute,
        second,
        nanos: nanos.rem_euclid(1_000_000_000) as u32,
        weekday: (days + 4).rem_euclid(7) as u32,
        yearday: (days - days_from_civil(year, 1, 1) + 1) as u32,
    }
}

/// Formats Unix nanoseconds like GNU `strftime`, at `offset` seconds east of UTC.
pub fn format(pattern: &str, nanos: i64, offset: i64) -> String {
    format_at(pattern, nanos, (offset, "UTC"), 0)
}

/// Like [`format()`], with a zone offset in seconds and its abbreviation. `depth` limits recursion; pass 0.
pub fn format_at(pattern: &str, nanos: i64, zone: (i64, &str), depth: u32) -> String {
    let offset = zone.0;
    let c = civil(nanos, offset);
    let mut out = String::new();
    let mut chars = pattern.chars().peekable();
    while let Some(ch) = chars.next() {
        if ch != '%' {
            out.push(ch);
            continue;
        }
        let mut raw = String::from("%");
        let mut pad = None;
        while let Some(&f) = chars.peek() {
            if !matches!(f, '-' | '_' | '0' | '^' | '#') {
                break;
            }
            pad = Some(f);
            raw.push(f);
            chars.next();
        }
        let mut width = String::new();
        while let Some(d) = chars.next_if(char::is_ascii_digit) {
            width.push(d);
            raw.push(d);
        }
        let mut colons = 0;
        while chars.next_if_eq(&':').is_some() {
            colons += 1;
            raw.push(':');
        }
        let Some(f) = chars.next() else {
            out.push_str(&raw);
            break;
        };
        let two = |n: u32| number(i64::from(n), 2, '0', pad);
        let again = |p: &str| if depth < 3 { format_at(p, nanos, zone, depth + 1) } else { String::new() };
        let month = MONTHS[(c.month - 1) as usize];
        let day = DAYS[c.weekday as usize];
        let text = match f {
            'Y' => number(c.year, 4, '0', pad),
            'C' => number(c.year.div_euclid(100), 2, '0', pad),
            'y' => number(c.year.rem_euclid(100), 2, '0', pad),
            'm' => two(c.month),
            'd' => two(c.day),
            'e' => number(i64::from(c.day), 2, ' ', pad),
            'H' => two(c.hour),
            'k' => number(i64::from(c.hour), 2, ' ', pad),
            'I' => two((c.hour + 11) % 12 + 1),
            'l' => number(i64::from((c.hour + 11) % 12 + 1), 2, ' ', pad),
            'M' => two(c.minute),
            'S' => two(c.second),
            'N' => {
                let digits = format!("{:09}", c.nanos);
                let n = width.parse().unwrap_or(9usize).clamp(1, 9);
                digits[..n].to_string()
            }
            'j' => number(i64::from(c.yearday), 3, '0', pad),
            'u' => (if c.weekday == 0 { 7 } else { c.weekday }).to_string(),
            'w' => c.weekday.to_string(),
            'U' => two((c.yearday + 6 - c.weekday) / 7),
            'W' => two((c.yearday + 6 - (c.weekday + 6) % 7) / 7),
            'V' => two(iso_week(&c).1),
            'G' => iso_week(&c).0.to_string(),
            'a' => day[..3].to_string(),
            'A' => day.to_string(),
            'b' | 'h' => month[..3].to_string(),
            'B' => month.to_string(),
            'p' => if c.hour < 12 { "AM" } else { "PM" }.to_string(),
            'P' => if c.hour < 12 { "am" } else { "pm" }.to_string(),
            's' => nanos.div_euclid(1_000_000_000).to_string(),
            'z' => {
                let sign = if offset < 0 { '-' } else { '+' };
                let o = offset.abs();
                match colons {
                    0 => format!("{sign}{:02}{:02}", o / 3600, o / 60 % 60),
                    1 => format!("{sign}{:02}:{:02}", o / 3600, o / 60 % 60),
                    _ => format!("{sign}{:02}:{:02}:{:02}", o / 3600, o / 60 % 60, o % 60),
                }
            }
            'Z' => zone.1.to_string(),
            'F' => again("%Y-%m-%d"),
            'T' | 'X' => again("%H:%M:%S"),
            'R' => again("%H:%M"),
            'D' | 'x' => again("%m/%d/%y"),
            'r' => again("%I:%M:%S %p"),
            'c' => again("%a %b %e %H:%M:%S %Y"),
            'n' => "\n".to_string(),
            't' => "\t".to_string(),
            '%' => "%".to_string(),
            other => format!("{raw}{other}"),
        };
        out.push_str(&if pad == Some('^') { text.to_uppercase() } else { text });
    }
    out
}

fn number(n: i64, width: usize, fill: char, pad: Option<char>) -> String {
    match pad {
        Some('-') => n.to_string(),
        Some('_') => format!("{n:width$}"),
        Some('0') => format!("{n:0width$}"),
        _ if fill == ' ' => format!("{n:width$}"),
        _ => format!("{n:0width$}"),
    }
}

fn iso_week(c: &Civil) -> (i64, u32) {
    let weekday = i64::from((c.weekday + 6) % 7); // Monday is 0
    let week = (i64::from(c.yearday) - 1 - weekday + 10) / 7;
    let weeks_of = |year: i64| {
        let first = (days_from_civil(year, 1, 1) + 3).rem_euclid(7);
        let leap = days_from_civil(year + 1, 1, 1) - days_from_civil(year, 1, 1) == 366;
        if first == 3 || (first == 2 && leap) { 53 } else { 52 }
    };
    if week < 1 {
        (c.year - 1, weeks_of(c.year - 1))
    } else if week > i64::from(weeks_of(c.year)) {
        (c.year + 1, 1)
    } else {
        (c.year, week as u32)
    }
}
