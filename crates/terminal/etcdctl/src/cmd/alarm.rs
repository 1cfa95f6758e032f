//! `etcdctl alarm`.

use crate::printer::{self, Format, Obj};
use crate::{BAD_ARGS, Call, ExitError, RunResult};
use wire::etcdserverpb::*;

fn alarm_name(n: i32) -> &'static str {
    match n {
        1 => "NOSPACE",
        2 => "CORRUPT",
        _ => "NONE",
    }
}

pub(crate) async fn alarm(call: &Call, disarm: bool) -> RunResult {
    if !call.args().is_empty() {
        let name = if disarm { "disarm" } else { "list" };
        return Err(ExitError(BAD_ARGS, format!("alarm {name} command accepts no arguments")));
    }
    let list = AlarmRequest { action: alarm_request::AlarmAction::Get as i32, member_id: 0, alarm: 0 };
    let mut r = call.client.alarm(None, list).await?;
    if disarm {
        for a in core::mem::take(&mut r).alarms {
            let off = AlarmRequest {
                action: alarm_request::AlarmAction::Deactivate as i32,
                member_id: a.member_id,
                alarm: a.alarm,
            };
            r.alarms.extend(call.client.alarm(None, off).await?.alarms);
        }
    }
    super::get::no_table(call)?;
    let text = match call.format() {
        Format::Protobuf => {
            call.print(prost::Message::encode_to_vec(&r)).await?;
            return Ok(0);
        }
        Format::Json => {
            let mut o = Obj::default();
            if r.header.is_some() {
                o.raw("header", &printer::header_json(r.header.as_ref()));
            }
            let item = |a: &AlarmMember| {
                let mut o = Obj::default();
                o.uint("memberID", a.member_id).int("alarm", i64::from(a.alarm));
                o.end()
            };
            o.list("alarms", &r.alarms.iter().map(item).collect::<Vec<_>>());
            o.end() + "\n"
        }
        Format::Fields => {
            let mut s = printer::header_fields(r.header.as_ref(), call.hex());
            for a in &r.alarms {
                let id = printer::id(a.member_id, call.hex());
                s += &format!("\"MemberID\" : {id}\n\"AlarmType\" : {}\n\n", alarm_name(a.alarm));
            }
            s
        }
        _ => r
            .alarms
            .iter()
            .map(|a| format!("memberID:{}  alarm:{}\n", a.member_id, alarm_name(a.alarm)))
            .collect(),
    };
    call.print(text).await?;
    Ok(0)
}
