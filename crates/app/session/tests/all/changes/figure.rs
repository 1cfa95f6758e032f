//! How the figure folds its rows, and the state that it gives them.

use super::*;
use protocol::Fault;

/// Applies three Services, each followed by its Deployment.
fn guestbook() -> Page {
    let mut page = cluster();
    for (name, replicas) in [("redis-master", 1), ("redis-replica", 2), ("frontend", 3)] {
        let deployment = format!("deployment {name} --image=nginx --replicas={replicas}");
        for object in [format!("service clusterip {name} --tcp=80"), deployment] {
            page.enter(
                1,
                &format!("(kubectl create {object} --dry-run=client -o yaml; echo ---) >> all.yaml"),
            );
        }
    }
    page.cause("kubectl apply -f all.yaml");
    page
}

fn focused(focus: Option<Focus>) -> Selection {
    Selection { focus, ..Selection::default() }
}

#[test]
fn the_guestbook_fits_any_number_of_rows_and_its_rows_unfold() {
    let mut page = guestbook();
    let figure = page.figure(Selection::default(), 7);
    let mut shown = vec![rows(&figure), rows(&page.figure(Selection::default(), 4))];
    shown.extend([4, 5].map(|row| rows(&page.figure(focused(figure.rows[row].toggle), 7))));
    let services = page.figure(focused(figure.rows[5].toggle), 7);
    shown.push(rows(&page.figure(focused(services.rows[3].toggle), 7)));
    insta::assert_snapshot!(shown.iter().map(|rows| rows.join("\n")).collect::<Vec<_>>().join("\n\n"));

    let changes = page.changes(None, None);
    let totals = changes.totals.unwrap();
    assert_eq!(
        words::write(T::default(), &changes.detail.unwrap().write),
        "kubectl created Deployment redis-master"
    );
    for limit in 1..30 {
        let figure = page.figure(Selection::default(), limit);
        assert!(figure.rows.len() <= limit && figure.marks.iter().all(|mark| mark.x + mark.width / 2 <= 400));
        assert_eq!(figure.marks.iter().map(|mark| mark.count).sum::<usize>(), totals.own + totals.caused);
    }
}

#[test]
fn the_first_row_with_a_problem_is_open() {
    let mut page = cluster();
    page.cause("kubectl create deployment a --image=nginx; kubectl create service clusterip b --tcp=80");
    let figure = page.figure(Selection::default(), 7);
    let open = figure.rows.iter().position(|row| row.is_open).unwrap();
    assert_eq!(rows(&figure)[..=open], ["Deployment a: 1 of 1 ready", "Service b: no endpoints"]);
    assert_eq!(
        words::summary(T::default(), &page.changes(None, None)).unwrap().rest,
        "Service b: no endpoints."
    );
}

#[test]
fn a_subject_has_the_only_row_and_the_only_writes_to_step_through() {
    let mut page = guestbook();
    let about = |key: &str| Selection { subject: Some(key.into()), ..Selection::default() };
    let selection = about("/registry/services/specs/default/frontend");
    let figure = page.figure(selection.clone(), 7);
    assert_eq!(figure.rows.iter().map(|row| row.depth).collect::<Vec<_>>(), [0, 1, 1, 1]);
    assert_eq!(rows(&figure)[0], "Service frontend: with endpoints");
    assert_eq!(page.query(ChangesQuery { selection }).cursor.first, Some(figure.marks[0].write.id));
    assert_eq!(page.figure(about("/absent"), 7).rows, []);
}

#[test]
fn many_keys_are_folded_and_their_state_is_unknown_without_a_store() {
    let mut page = Page::new(Config { kube: false, members: 1, ..Config::default() }, 1);
    page.cause("for i in $(seq 100); do etcdctl put /$i v; done; etcdctl del /100");
    let figure = page.figure(Selection::default(), 5);
    assert_eq!(rows(&figure), ["/1: stored", "/2: stored", "/3: stored", "97 keys: 1 deleted"]);
    let next = rows(&page.figure(focused(figure.rows[3].toggle), 4));
    assert_eq!(next, ["/4: stored", "/5: stored", "/6: stored", "97 keys: 1 deleted"]);
    page.fault(Fault::Crash { process: "m1".into() });
    assert_eq!(rows(&page.figure(Selection::default(), 1)), ["100 keys: unknown"]);
}

#[test]
fn each_kind_has_its_own_state() {
    let mut page = cluster();
    let now = |page: &mut Page, line: &str| {
        page.cause(line);
        rows(&page.figure(Selection::default(), 7)).remove(0)
    };
    let template = "template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: nginx}]}}";
    for (kind, more, state) in
        [("StatefulSet", "replicas: 2", "2 of 2 ready"), ("DaemonSet", "", "1 of 1 ready")]
    {
        let spec = format!("{{selector: {{matchLabels: {{a: b}}}}, {template}, {more}}}");
        let object = format!("apiVersion: apps/v1\\nkind: {kind}\\nmetadata: {{name: a}}\\nspec: {spec}");
        assert_eq!(
            now(&mut page, &format!("printf '{object}' | kubectl apply -f -")),
            format!("{kind} a: {state}")
        );
    }
    let finalizer = "kubectl create cm a; kubectl patch cm a -p 'metadata: {finalizers: [a.b/c]}'";
    assert_eq!(
        now(&mut page, &format!("{finalizer}; kubectl delete cm a --wait=false")),
        "ConfigMap a: Terminating"
    );
    page.fault(Fault::Pause { process: "kube-scheduler".into() });
    assert_eq!(now(&mut page, "kubectl run p --image=nginx"), "Pod p: Pending");
    page.fault(Fault::Pause { process: "kube-controller-manager".into() });
    assert_eq!(now(&mut page, "kubectl scale statefulset a --replicas=3"), "StatefulSet a: not processed");
}

#[test]
fn a_large_rollout_keeps_its_writers_apart_and_counts_the_pods_that_wait() {
    let mut page = cluster();
    page.cause("kubectl create deployment big --image=nginx --replicas=130");
    page.pass(40);
    let figure = page.figure(Selection::default(), 7);
    // A node has room for 110 Pods. One of the other 20 has a row of its own.
    assert_eq!(rows(&figure)[5].trim(), "127 Pods: 19 Unschedulable");
    assert!(figure.marks.iter().filter(|mark| mark.row <= 5).all(|mark| mark.has_icon));
}
