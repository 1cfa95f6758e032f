use super::*;
use apimachinery::json::Json;
use apimachinery::time::Time;
use apimachinery::types::OrZero;

fn pod() -> Pod {
    let json = Json::parse(
        br#"{"metadata":{"name":"a","namespace":"default","uid":"u1","generation":1},
        "spec":{"containers":[{"name":"a","image":"nginx","resources":{},
            "volumeMounts":[{"mountPath":"/m","name":"v","readOnly":true}]}]},
        "status":{"phase":"Pending","qosClass":"BestEffort",
            "conditions":[{"type":"PodScheduled","status":"True","lastTransitionTime":"1970-01-01T00:00:00Z"}]}}"#,
    );
    Pod::from_json(&json.expect("JSON")).expect("a Pod")
}

#[test]
fn a_hollow_kubelets_first_status_as_recorded() {
    let pod = pod();
    let rt = PodRuntime::new(&pod, Time::from_unix(1));
    let s = pod_status(&pod, &rt, Profile::Hollow, Time::from_unix(1));
    assert_eq!(
        s.to_json().get("containerStatuses").map(Json::to_text).unwrap_or_default(),
        r#"[{"image":"nginx","imageID":"","lastState":{},"name":"a","ready":true,"restartCount":0,"state":{"waiting":{"reason":"ContainerCreating"}},"volumeMounts":[{"mountPath":"/m","name":"v","readOnly":true,"recursiveReadOnly":"Disabled"}]}]"#
    );
    let conditions: Vec<String> = s
        .conditions()
        .iter()
        .map(|c| format!("{}={} t{}", c.r#type(), c.status(), c.last_transition_time().unwrap().secs))
        .collect();
    assert_eq!(
        conditions,
        [
            "PodReadyToStartContainers=False t1",
            "Initialized=True t1",
            "Ready=True t1",
            "ContainersReady=True t1",
            "PodScheduled=True t0"
        ]
    );
    assert_eq!(s.phase(), "Pending");
}

#[test]
fn a_kubelet_with_a_runtime_is_ready_when_its_containers_run() {
    let pod = pod();
    let mut rt = PodRuntime::new(&pod, Time::from_unix(1));
    let s = pod_status(&pod, &rt, Profile::Full, Time::from_unix(1));
    let ready = s.conditions().iter().find(|c| c.r#type() == "Ready").expect("Ready").clone();
    assert_eq!(ready.message(), "containers with unready status: [a]");
    assert_eq!(ready.reason(), "ContainersNotReady");
    rt.sandbox = true;
    rt.address = "10.244.0.2".into();
    rt.containers[0] = ContainerState::Running(Time::from_unix(2));
    let s = pod_status(&pod, &rt, Profile::Full, Time::from_unix(2));
    assert_eq!(s.phase(), "Running");
    assert_eq!(s.pod_ip(), "10.244.0.2");
    assert_eq!(s.container_statuses().first().or_zero().image(), "nginx:latest");
    assert_eq!(s.container_statuses().first().or_zero().container_id(), "fakeRuntime://a_default_u1_0_a_0");
    rt.containers[0] = ContainerState::Terminated(Time::from_unix(2), Time::from_unix(3), 0);
    rt.stopped = true;
    let s = pod_status(&pod, &rt, Profile::Full, Time::from_unix(3));
    assert_eq!(s.phase(), "Succeeded");
}

#[test]
fn images_have_a_tag() {
    assert_eq!(status::full_image_name("nginx"), "nginx:latest");
    assert_eq!(status::full_image_name("localhost:5000/nginx"), "localhost:5000/nginx:latest");
    assert_eq!(status::full_image_name("nginx:1.27"), "nginx:1.27");
    assert_eq!(status::full_image_name("d@sha256:aa"), "d@sha256:aa");
}
