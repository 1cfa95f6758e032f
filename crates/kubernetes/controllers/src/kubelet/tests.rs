use super::*;

fn pod() -> Json {
    Json::parse(
        br#"{"metadata":{"name":"a","namespace":"default","uid":"u1","generation":1},
        "spec":{"containers":[{"name":"a","image":"nginx","resources":{},
            "volumeMounts":[{"mountPath":"/m","name":"v","readOnly":true}]}]},
        "status":{"phase":"Pending","qosClass":"BestEffort",
            "conditions":[{"type":"PodScheduled","status":"True","lastTransitionTime":"t0","lastProbeTime":null}]}}"#,
    )
    .expect("JSON")
}

#[test]
fn a_hollow_kubelets_first_status_as_recorded() {
    let pod = pod();
    let rt = PodRuntime::new(&pod, "t1");
    let s = pod_status(&pod, &rt, Profile::Hollow, "t1");
    assert_eq!(
        s.get("containerStatuses").map(Json::to_text).unwrap_or_default(),
        r#"[{"image":"nginx","imageID":"","lastState":{},"name":"a","ready":true,"restartCount":0,"state":{"waiting":{"reason":"ContainerCreating"}},"volumeMounts":[{"mountPath":"/m","name":"v","readOnly":true,"recursiveReadOnly":"Disabled"}]}]"#
    );
    let conditions: Vec<String> = s
        .items_at("conditions")
        .iter()
        .map(|c| format!("{}={} {}", c.str_at("type"), c.str_at("status"), c.str_at("lastTransitionTime")))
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
    assert_eq!(s.str_at("phase"), "Pending");
}

#[test]
fn a_kubelet_with_a_runtime_is_ready_when_its_containers_run() {
    let pod = pod();
    let mut rt = PodRuntime::new(&pod, "t1");
    let s = pod_status(&pod, &rt, Profile::Full, "t1");
    let ready = s.items_at("conditions").iter().find(|c| c.str_at("type") == "Ready").expect("Ready").clone();
    assert_eq!(ready.str_at("message"), "containers with unready status: [a]");
    assert_eq!(ready.str_at("reason"), "ContainersNotReady");
    rt.sandbox = true;
    rt.address = "10.244.0.2".into();
    rt.containers[0] = ContainerState::Running("t2".into());
    let s = pod_status(&pod, &rt, Profile::Full, "t2");
    assert_eq!(s.str_at("phase"), "Running");
    assert_eq!(s.str_at("podIP"), "10.244.0.2");
    assert_eq!(s.str_at("containerStatuses[0].image"), "nginx:latest");
    assert_eq!(s.str_at("containerStatuses[0].containerID"), "fakeRuntime://a_default_u1_0_a_0");
    rt.containers[0] = ContainerState::Terminated("t2".into(), "t3".into(), 0);
    rt.stopped = true;
    let s = pod_status(&pod, &rt, Profile::Full, "t3");
    assert_eq!(s.str_at("phase"), "Succeeded");
}

#[test]
fn images_have_a_tag() {
    assert_eq!(status::full_image_name("nginx"), "nginx:latest");
    assert_eq!(status::full_image_name("localhost:5000/nginx"), "localhost:5000/nginx:latest");
    assert_eq!(status::full_image_name("nginx:1.27"), "nginx:1.27");
    assert_eq!(status::full_image_name("d@sha256:aa"), "d@sha256:aa");
}
