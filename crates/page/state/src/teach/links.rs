//! Whether a link that is handed out can work on the computers of a class.

/// Reports whether the host name of a URL leads to whichever computer opens it.
pub fn is_loopback(host: &str) -> bool {
    let is_local = |address: std::net::IpAddr| address.is_loopback() || address.is_unspecified();
    host.trim_end_matches('.').rsplit('.').next() == Some("localhost")
        || host.trim_matches(['[', ']']).parse().is_ok_and(is_local)
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_link_to_this_computer_is_recognized() {
        let own = ["localhost", "class.localhost", "127.0.0.1", "127.1.2.3", "[::1]", "0.0.0.0"];
        let others = ["example.org", "localhost.example.org", "192.168.1.10", "127.example.org"];
        assert_eq!((own.map(super::is_loopback), others.map(super::is_loopback)), ([true; 6], [false; 4]));
    }
}
