//! The command table, with usage lines and flags. Long descriptions differ from upstream's.

pub(crate) mod alarm;
pub(crate) mod auth;
pub(crate) mod compaction;
pub(crate) mod defrag;
pub(crate) mod del;
pub(crate) mod downgrade;
pub(crate) mod endpoint;
pub(crate) mod get;
pub(crate) mod lease;
pub(crate) mod lock_elect;
pub(crate) mod make_mirror;
pub(crate) mod member;
pub(crate) mod move_leader;
pub(crate) mod put;
pub(crate) mod snapshot;
pub(crate) mod txn;
pub(crate) mod watch;

use crate::flags::Spec;

/// A command, or a group of them.
pub(crate) struct Command {
    /// The space-separated command path.
    pub(crate) path: &'static str,
    /// The usage line after `etcdctl`.
    pub(crate) usage: &'static str,
    /// One-line description.
    pub(crate) short: &'static str,
    /// The long description; may be empty.
    pub(crate) long: &'static str,
    /// Its own flags, by name.
    pub(crate) flags: &'static [Spec],
}

impl Command {
    pub(crate) fn name(&self) -> &'static str {
        self.path.rsplit(' ').next().unwrap_or(self.path)
    }

    pub(crate) fn is_group(&self) -> bool {
        GROUPS.contains(&self.path)
    }
}

/// Commands that only have subcommands.
const GROUPS: &[&str] =
    &["alarm", "auth", "check", "downgrade", "endpoint", "lease", "member", "role", "snapshot", "user"];

const fn command(
    path: &'static str,
    usage: &'static str,
    short: &'static str,
    flags: &'static [Spec],
) -> Command {
    Command { path, usage, short, long: "", flags }
}

/// All commands, in upstream's registration order, which determines the order of suggestions.
pub(crate) static COMMANDS: &[Command] = &[
    command(
        "get",
        "get [options] <key> [range_end]",
        "Gets the key or a range of keys",
        &[
            Spec::text("consistency", "l", "Linearizable(l) or Serializable(s)"),
            Spec::flag("count-only", "Get only the count"),
            Spec::flag(
                "from-key",
                "Get keys that are greater than or equal to the given key using byte compare",
            ),
            Spec::flag("keys-only", "Get only the keys"),
            Spec::int("limit", "0", "Maximum number of results"),
            Spec::int("max-create-rev", "0", "Maximum create revision"),
            Spec::int("max-mod-rev", "0", "Maximum modification revision"),
            Spec::int("min-create-rev", "0", "Minimum create revision"),
            Spec::int("min-mod-rev", "0", "Minimum modification revision"),
            Spec::text("order", "", "Order of results; ASCEND or DESCEND (ASCEND by default)"),
            Spec::flag("prefix", "Get keys with matching prefix"),
            Spec::flag("print-value-only", "Only write values when using the \"simple\" output format"),
            Spec::int("rev", "0", "Specify the kv revision"),
            Spec::text("sort-by", "", "Sort target; CREATE, KEY, MODIFY, VALUE, or VERSION"),
            Spec::flag("stream", "Use the RangeStream RPC"),
        ],
    ),
    Command {
        long: "The value is the second argument, or standard input when there is none.\nA value that begins with '-' needs '--' before it: put key -- -value.",
        ..command(
            "put",
            "put [options] <key> <value> (<value> can also be given from stdin)",
            "Puts the given key into the store",
            &[
                Spec::flag("ignore-lease", "updates the key using its current lease"),
                Spec::flag("ignore-value", "updates the key using its current value"),
                Spec::text("lease", "0", "lease ID (in hexadecimal) to attach to the key"),
                Spec::flag("prev-kv", "return the previous key-value pair before modification"),
            ],
        )
    },
    command(
        "del",
        "del [options] <key> [range_end]",
        "Removes the specified key or range of keys [key, range_end)",
        &[
            Spec::flag(
                "from-key",
                "delete keys that are greater than or equal to the given key using byte compare",
            ),
            Spec::flag("prefix", "delete keys with matching prefix"),
            Spec::flag("prev-kv", "return deleted key-value pairs"),
            Spec::flag("range", "delete range of keys"),
        ],
    ),
    Command {
        long: "Reads compares, requests for success and requests for failure from standard input,\nthree blocks, each ended by an empty line. For example:\n\n  mod(\"key\") > \"0\"\n\n  put key new\n\n  get key\n",
        ..command(
            "txn",
            "txn [options]",
            "Txn processes all the requests in one transaction",
            &[Spec::flag("interactive", "Input transaction in interactive mode").short('i')],
        )
    },
    command(
        "compaction",
        "compaction [options] <revision>",
        "Compacts the event history in etcd",
        &[Spec::flag("physical", "'true' to wait for compaction to physically remove all old revisions")],
    ),
    command("alarm", "alarm <subcommand>", "Alarm related commands", &[]),
    command("alarm disarm", "alarm disarm", "Disarms all alarms", &[]),
    command("alarm list", "alarm list", "Lists all alarms", &[]),
    command(
        "defrag",
        "defrag",
        "Defragments the storage of the etcd members with given endpoints",
        &[Spec::flag("cluster", "use all endpoints from the cluster member list")],
    ),
    command(
        "endpoint",
        "endpoint <subcommand>",
        "Endpoint related commands",
        &[Spec::flag("cluster", "use all endpoints from the cluster member list")],
    ),
    command(
        "endpoint hashkv",
        "endpoint hashkv",
        "Prints the KV history hash for each endpoint in --endpoints",
        &[Spec::int("rev", "0", "maximum revision to hash (default: latest revision)")],
    ),
    command(
        "endpoint health",
        "endpoint health",
        "Checks the healthiness of endpoints specified in `--endpoints` flag",
        &[],
    ),
    Command {
        long: "In the simple format a line is an endpoint; -w table names the columns.",
        ..command(
            "endpoint status",
            "endpoint status",
            "Prints out the status of endpoints specified in `--endpoints` flag",
            &[],
        )
    },
    command(
        "move-leader",
        "move-leader <transferee-member-id>",
        "Transfers leadership to another etcd cluster member.",
        &[],
    ),
    command(
        "watch",
        "watch [options] [key or prefix] [range_end] [--] [exec-command arg1 arg2 ...]",
        "Watches events stream on keys or prefixes",
        &[
            Spec::flag("interactive", "Interactive mode").short('i'),
            Spec::flag("prefix", "Watch on a prefix if prefix is set"),
            Spec::flag("prev-kv", "get the previous key-value pair before the event happens"),
            Spec::flag("progress-notify", "get periodic watch progress notification from server"),
            Spec::int("rev", "0", "Revision to start watching"),
        ],
    ),
    command("version", "version", "Prints the version of etcdctl", &[]),
    command("lease", "lease <subcommand>", "Lease related commands", &[]),
    command("lease grant", "lease grant <ttl>", "Creates leases", &[]),
    command(
        "lease keep-alive",
        "lease keep-alive [options] <leaseID>",
        "Keeps leases alive (renew)",
        &[Spec::flag(
            "once",
            "Resets the keep-alive time to its original value and cobrautl.Exits immediately",
        )],
    ),
    command("lease list", "lease list", "List all active leases", &[]),
    command("lease revoke", "lease revoke <leaseID>", "Revokes leases", &[]),
    command(
        "lease timetolive",
        "lease timetolive <leaseID> [options]",
        "Get lease information",
        &[Spec::flag("keys", "Get keys attached to this lease")],
    ),
    command("member", "member <subcommand>", "Membership related commands", &[]),
    command(
        "member add",
        "member add <memberName> [options]",
        "Adds a member into the cluster",
        &[
            Spec::flag("learner", "indicates if the new member is raft learner"),
            Spec::text("peer-urls", "", "comma separated peer URLs for the new member."),
        ],
    ),
    Command {
        long: "In the simple format a line is a member: ID, status, name, peer URLs, client URLs, whether it is a learner.",
        ..command(
            "member list",
            "member list",
            "Lists all members in the cluster",
            &[Spec::text("consistency", "l", "Linearizable(l) or Serializable(s)")],
        )
    },
    Command {
        long: "A learner that has caught up gets a vote.",
        ..command(
            "member promote",
            "member promote <memberID>",
            "Promotes a non-voting member in the cluster",
            &[],
        )
    },
    command("member remove", "member remove <memberID>", "Removes a member from the cluster", &[]),
    command(
        "member update",
        "member update <memberID> [options]",
        "Updates a member in the cluster",
        &[Spec::text("peer-urls", "", "comma separated peer URLs for the updated member.")],
    ),
    command("snapshot", "snapshot <subcommand>", "Manages etcd node snapshots", &[]),
    command(
        "snapshot save",
        "snapshot save <filename>",
        "Stores an etcd node backend snapshot to a given file",
        &[],
    ),
    command(
        "make-mirror",
        "make-mirror [options] <destination>",
        "Makes a mirror at the destination etcd cluster",
        &[
            Spec::text(
                "dest-cacert",
                "",
                "Verify certificates of TLS enabled secure servers using this CA bundle",
            ),
            Spec::text(
                "dest-cert",
                "",
                "Identify secure client using this TLS certificate file for the destination cluster",
            ),
            Spec::flag("dest-insecure-transport", "Disable transport security for client connections").on(),
            Spec::text("dest-key", "", "Identify secure client using this TLS key file"),
            Spec::text(
                "dest-password",
                "",
                "Destination password for authentication (if this option is used, --user option shouldn't include password)",
            ),
            Spec::text(
                "dest-prefix",
                "",
                "destination prefix to mirror a prefix to a different prefix in the destination cluster",
            ),
            Spec::text(
                "dest-user",
                "",
                "Destination username[:password] for authentication (prompt if password is not supplied)",
            ),
            Spec::int(
                "max-txn-ops",
                "128",
                "Maximum number of operations permitted in a transaction during syncing updates.",
            ),
            Spec::flag("no-dest-prefix", "mirror key-values to the root of the destination cluster"),
            Spec::text("prefix", "", "Key-value prefix to mirror"),
            Spec::int("rev", "0", "Specify the kv revision to start to mirror"),
        ],
    ),
    command(
        "lock",
        "lock <lockname> [exec-command arg1 arg2 ...]",
        "Acquires a named lock",
        &[Spec::int("ttl", "10", "timeout for session")],
    ),
    command(
        "elect",
        "elect <election-name> [proposal]",
        "Observes and participates in leader election",
        &[Spec::flag("listen", "observation mode").short('l')],
    ),
    command("auth", "auth <enable or disable>", "Enable or disable authentication", &[]),
    command("auth disable", "auth disable", "Disables authentication", &[]),
    command("auth enable", "auth enable", "Enables authentication", &[]),
    command("auth status", "auth status", "Returns authentication status", &[]),
    command("user", "user <subcommand>", "User related commands", &[]),
    command(
        "user add",
        "user add <user name or user:password> [options]",
        "Adds a new user",
        &[
            Spec::flag("interactive", "Read password from stdin instead of interactive terminal").on(),
            Spec::text("new-user-password", "", "Supply password from the command line flag"),
            Spec::flag("no-password", "Create a user without password (CN based auth only)"),
        ],
    ),
    command("user delete", "user delete <user name>", "Deletes a user", &[]),
    command(
        "user get",
        "user get <user name> [options]",
        "Gets detailed information of a user",
        &[Spec::flag("detail", "Show permissions of roles granted to the user")],
    ),
    command("user grant-role", "user grant-role <user name> <role name>", "Grants a role to a user", &[]),
    command("user list", "user list", "Lists all users", &[]),
    command(
        "user passwd",
        "user passwd <user name> [options]",
        "Changes password of user",
        &[Spec::flag("interactive", "If true, read password from stdin instead of interactive terminal")
            .on()],
    ),
    command(
        "user revoke-role",
        "user revoke-role <user name> <role name>",
        "Revokes a role from a user",
        &[],
    ),
    command("role", "role <subcommand>", "Role related commands", &[]),
    command("role add", "role add <role name>", "Adds a new role", &[]),
    command("role delete", "role delete <role name>", "Deletes a role", &[]),
    command("role get", "role get <role name>", "Gets detailed information of a role", &[]),
    command(
        "role grant-permission",
        "role grant-permission [options] <role name> <permission type> <key> [endkey]",
        "Grants a key to a role",
        &[
            Spec::flag(
                "from-key",
                "grant a permission of keys that are greater than or equal to the given key using byte compare",
            ),
            Spec::flag("prefix", "grant a prefix permission"),
        ],
    ),
    command("role list", "role list", "Lists all roles", &[]),
    command(
        "role revoke-permission",
        "role revoke-permission <role name> <key> [endkey]",
        "Revokes a key from a role",
        &[
            Spec::flag(
                "from-key",
                "revoke a permission of keys that are greater than or equal to the given key using byte compare",
            ),
            Spec::flag("prefix", "revoke a prefix permission"),
        ],
    ),
    command("check", "check <subcommand>", "commands for checking properties of the etcd cluster", &[]),
    Command {
        long: "Writes many keys and measures the memory that the server needs for them.",
        ..command(
            "check datascale",
            "check datascale [options]",
            "Check the memory usage of holding data for different workloads on a given server endpoint.",
            &[
                Spec::flag("auto-compact", "Compact storage with last revision after test is finished."),
                Spec::flag("auto-defrag", "Defragment storage after test is finished."),
                Spec::text(
                    "load",
                    "s",
                    "The datascale check's workload model. Accepted workloads: s(small), m(medium), l(large), xl(xLarge)",
                ),
                Spec::text(
                    "prefix",
                    "/etcdctl-check-datascale/",
                    "The prefix for writing the datascale check's keys.",
                ),
            ],
        )
    },
    command(
        "check perf",
        "check perf [options]",
        "Check the performance of the etcd cluster",
        &[
            Spec::flag("auto-compact", "Compact storage with last revision after test is finished."),
            Spec::flag("auto-defrag", "Defragment storage after test is finished."),
            Spec::text(
                "load",
                "s",
                "The performance check's workload model. Accepted workloads: s(small), m(medium), l(large), xl(xLarge). Different workload models use different configurations in terms of number of clients and expected throughput.",
            ),
            Spec::text(
                "prefix",
                "/etcdctl-check-perf/",
                "The prefix for writing the performance check's keys.",
            ),
        ],
    ),
    Command {
        long: "Prints a script that completes etcdctl's commands in the shell named.",
        ..command("completion", "completion [bash|zsh|fish|powershell]", "Generate completion script", &[])
    },
    command("downgrade", "downgrade <TARGET_VERSION>", "Downgrade related commands", &[]),
    command("downgrade cancel", "downgrade cancel", "Cancel the ongoing downgrade action to cluster", &[]),
    command(
        "downgrade enable",
        "downgrade enable <TARGET_VERSION>",
        "Start a downgrade action to cluster",
        &[],
    ),
    command(
        "downgrade validate",
        "downgrade validate <TARGET_VERSION>",
        "Validate downgrade capability before starting downgrade",
        &[],
    ),
    command("options", "options", "Show the global command-line flags", &[]),
    Command {
        long: "Shows what a command is for, and its flags.",
        ..command("help", "help [command]", "Help about any command", &[])
    },
];
