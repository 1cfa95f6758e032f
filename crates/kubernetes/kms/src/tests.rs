use crate::{Client, DestroyError, ENDPOINT, Plugin, Request, v1beta1, v2};
use sim::{Duration, Sim};
use std::rc::Rc;
use wire::rpc::{Code, Status};

fn start() -> (Plugin, Client) {
    let sim = Sim::new(1);
    let plugin = Plugin::new(&sim);
    plugin.start();
    (
        plugin,
        Client {
            process: sim.process("client"),
            endpoint: ENDPOINT.into(),
            timeout: Duration::from_secs(3),
            on_dial_error: Rc::new(|_| {}),
        },
    )
}

fn call<R: Request + 'static>(client: &Client, request: R) -> Result<R::Response, Status> {
    let caller = client.clone();
    client.process.sim().block_on(async move { caller.call(&request).await }).expect("calls have a timeout")
}

#[test]
fn an_old_key_decrypts_until_it_is_destroyed() {
    let (plugin, client) = start();
    let old = call(&client, v2::EncryptRequest { plaintext: b"seed".into(), uid: String::new() }).unwrap();
    assert_eq!((old.key_id.as_str(), old.ciphertext.len()), ("key-1", 12 + 4 + 16));
    assert_eq!(plugin.destroy("key-1"), Err(DestroyError::Current("key-1".into())));
    (0..9).for_each(|_| drop(plugin.rotate(None)));
    plugin.process().crash();
    plugin.start();
    assert_eq!(call(&client, v2::StatusRequest {}).unwrap().key_id, "key-10");
    let v1 = v1beta1::DecryptRequest { cipher: old.ciphertext.clone(), ..Default::default() };
    assert_eq!(call(&client, v1).unwrap().plain, b"seed");
    let decrypt = v2::DecryptRequest { ciphertext: old.ciphertext, key_id: old.key_id, ..Default::default() };
    assert_eq!(call(&client, decrypt.clone()).unwrap().plaintext, b"seed");
    plugin.destroy("key-1").unwrap();
    assert_eq!(call(&client, decrypt).unwrap_err().code, Code::NotFound);
}

#[test]
fn a_preview_agrees_with_the_call() {
    let faults: [fn(&Plugin); 5] = [
        |_| {},
        |plugin| plugin.process().stop(),
        |plugin| plugin.process().pause(),
        |plugin| plugin.set_delay(Duration::from_secs(2)),
        |plugin| plugin.set_delay(Duration::from_secs(4)),
    ];
    let results = faults.map(|fault| {
        let (plugin, client) = start();
        fault(&plugin);
        let response = call(&client, v2::StatusRequest {});
        assert_eq!(client.preview(&v2::StatusRequest {}), response);
        response.is_ok()
    });
    assert_eq!(results, [true, false, false, true, false]);
}

#[test]
fn a_call_waits_for_a_plugin_that_is_starting() {
    let (plugin, client) = start();
    plugin.process().stop();
    let sim = client.process.sim().clone();
    client.process.spawn(async move {
        sim.sleep(Duration::from_secs(2)).await;
        plugin.start();
    });
    assert_eq!(call(&client, v2::StatusRequest {}).unwrap().healthz, "ok");
}
