//! Templates and their output from Go 1.26's `text/template`.

use super::Template;
use apimachinery::json::Json;

const DATA: &str = r#"{"apiVersion":"v1","kind":"Pod","metadata":{"name":"web","labels":{"app":"web","tier":"a&b"},"generation":1000000},"spec":{"replicas":3,"half":0.5,"containers":[{"name":"c1","image":"nginx:1","ports":[{"containerPort":80}]},{"name":"c2","image":"busybox"}],"none":null,"flag":true,"empty":[]},"data":{"p":"c2VjcmV0"},"text":"line1\nline2"}"#;

/// Templates and expected output. A leading `!` makes missing keys an error.
const CASES: &[(&str, &str)] = &[
    ("{{.metadata.name}}", "web"),
    (r#"{{.metadata.name}}{{"\n"}}"#, "web\n"),
    ("{{range .spec.containers}}{{.name}} {{end}}", "c1 c2 "),
    ("{{range $i, $c := .spec.containers}}{{$i}}={{$c.image}};{{end}}", "0=nginx:1;1=busybox;"),
    ("{{range $k, $v := .metadata.labels}}{{$k}}:{{$v}},{{end}}", "app:web,tier:a&b,"),
    ("{{range .spec.empty}}x{{else}}none{{end}}", "none"),
    ("{{if .spec.flag}}yes{{else}}no{{end}}", "yes"),
    (r#"{{if eq .kind "Pod"}}pod{{else if eq .kind "X"}}x{{end}}"#, "pod"),
    ("{{.nope}} {{.nope.deeper}} {{.spec.none}}", "<no value> <no value> <no value>"),
    (
        "!{{.nope}}",
        "\nERR template: output:1:2: executing \"output\" at <.nope>: map has no entry for key \"nope\"",
    ),
    (
        "!{{.metadata.labels.zz}}",
        "\nERR template: output:1:11: executing \"output\" at <.metadata.labels.zz>: map has no entry for key \"zz\"",
    ),
    (
        "{{.spec.none.x}}",
        "\nERR template: output:1:7: executing \"output\" at <.spec.none.x>: nil pointer evaluating interface {}.x",
    ),
    (
        "{{.metadata.name.x}}",
        "\nERR template: output:1:11: executing \"output\" at <.metadata.name.x>: can't evaluate field x in type interface {}",
    ),
    (
        "{{.spec.replicas.x}}",
        "\nERR template: output:1:7: executing \"output\" at <.spec.replicas.x>: can't evaluate field x in type interface {}",
    ),
    (
        "{{(index .spec.containers 0).name.x}}",
        "\nERR template: output:1:26: executing \"output\" at <0>: can't evaluate field x in type interface {}",
    ),
    ("{{index .spec.containers 0}}", "map[image:nginx:1 name:c1 ports:[map[containerPort:80]]]"),
    (
        "{{index .spec.containers 5}}",
        "\nERR template: output:1:2: executing \"output\" at <index .spec.containers 5>: error calling index: index out of range: 5",
    ),
    (
        "{{index .spec.containers 2}}",
        "\nERR template: output:1:2: executing \"output\" at <index .spec.containers 2>: error calling index: reflect: slice index out of range",
    ),
    (r#"{{index .metadata.labels "app"}} {{index .metadata.labels "zz"}}"#, "web <no value>"),
    (
        "{{index .metadata.labels 1}}",
        "\nERR template: output:1:2: executing \"output\" at <index .metadata.labels 1>: error calling index: value has type int; should be string",
    ),
    (r#"{{index .spec "containers" 0 "name"}}"#, "c1"),
    (
        "{{len .spec.containers}} {{len .metadata.name}} {{len .spec.replicas}}",
        "2 3 \nERR template: output:1:50: executing \"output\" at <len .spec.replicas>: error calling len: len of type int64",
    ),
    (
        r#"{{printf "%s %d %v %q %5s|%-5s|" .metadata.name .spec.replicas .spec.replicas .kind "a" "b"}}"#,
        r#"web 3 3 "Pod"     a|b    |"#,
    ),
    (
        r#"{{printf "%d" 3}} {{printf "%05d %x %X %o %b %c %U" 42 255 255 8 5 65 65}}"#,
        "3 00042 ff FF 10 101 A U+0041",
    ),
    (
        r#"{{printf "%.2f %f %e %g %8.3f" .spec.half .spec.half .spec.half .spec.half .spec.half}}"#,
        "0.50 0.500000 5.000000e-01 0.5    0.500",
    ),
    (
        r#"{{printf "%s"}} {{printf "%d %d" 1}} {{printf "x" 1 "a"}} {{printf "%"}} {{printf "%z" 1}}"#,
        "%!s(MISSING) 1 %!d(MISSING) x%!(EXTRA int=1, string=a) %!(NOVERB) %!z(int=1)",
    ),
    (
        r#"{{printf "%v %s %d" .metadata.labels .metadata.labels .spec.containers}}"#,
        "map[app:web tier:a&b] map[app:web tier:a&b] [map[%!d(string=image):%!d(string=nginx:1) %!d(string=name):%!d(string=c1) %!d(string=ports):[map[%!d(string=containerPort):80]]] map[%!d(string=image):%!d(string=busybox) %!d(string=name):%!d(string=c2)]]",
    ),
    (
        r#"{{printf "%T %T %T %T %T" 1 .spec.half .kind .spec .spec.containers}}"#,
        "int float64 string map[string]interface {} []interface {}",
    ),
    (
        r#"{{printf "%#v" .spec.containers}}"#,
        r#"[]interface {}{map[string]interface {}{"image":"nginx:1", "name":"c1", "ports":[]interface {}{map[string]interface {}{"containerPort":80}}}, map[string]interface {}{"image":"busybox", "name":"c2"}}"#,
    ),
    ("{{printf 3}}", "\nERR template: output:1:9: executing \"output\" at <3>: expected string; found 3"),
    (r#"{{print 1 2 "a" "b" 3 4}} {{println "x" 1}}"#, "1 2ab3 4 x 1\n"),
    (
        r#"{{.data.p | base64decode}} {{base64decode "c2VjcmV0"}} {{base64decode "???"}}"#,
        "secret secret \nERR template: output:1:57: executing \"output\" at <base64decode \"???\">: error calling base64decode: base64 decode failed: illegal base64 data at input byte 0",
    ),
    (
        "{{base64decode .nope}}",
        "\nERR template: output:1:15: executing \"output\" at <.nope>: invalid value; expected string",
    ),
    (
        "{{base64decode .spec.replicas}}",
        "\nERR template: output:1:20: executing \"output\" at <.spec.replicas>: wrong type for value; expected string; got int64",
    ),
    (
        r#"{{.metadata.labels.tier | html}} {{urlquery .metadata.labels.tier "x y"}} {{js "it's <b>"}}"#,
        r#"a&amp;b a%26bx+y it\'s \u003Cb\u003E"#,
    ),
    (
        r#"{{exists .metadata "labels" "app"}} {{exists .metadata "labels" "zz"}} {{exists .spec.containers 1}} {{exists .spec.containers 7}}"#,
        "true false true false",
    ),
    (r#"{{and .spec.flag .kind}} {{or .nope "d"}} {{not .nope}} {{and 1 0}} {{or 0 ""}}"#, "Pod d true 0 "),
    ("{{eq .spec.replicas 3}}", "true"),
    (
        r#"{{eq .spec.replicas 3.0}} {{gt .spec.replicas 2.5}} {{lt 1 2}} {{le 2 2}} {{ge 1 2}} {{ne "a" "b"}}"#,
        "\nERR template: output:1:2: executing \"output\" at <eq .spec.replicas 3.0>: error calling eq: incompatible types for comparison: int64 and float64",
    ),
    (
        "{{lt .spec.flag true}}",
        "\nERR template: output:1:2: executing \"output\" at <lt .spec.flag true>: error calling lt: invalid type for comparison",
    ),
    (
        "{{eq .spec.containers .spec.containers}}",
        "\nERR template: output:1:2: executing \"output\" at <eq .spec.containers .spec.containers>: error calling eq: non-comparable type [map[image:nginx:1 name:c1 ports:[map[containerPort:%!s(int64=80)]]] map[image:busybox name:c2]]: []interface {}",
    ),
    (
        "{{eq .spec .metadata.name}}",
        "\nERR template: output:1:2: executing \"output\" at <eq .spec .metadata.name>: error calling eq: incompatible types for comparison: map[string]interface {} and string",
    ),
    (
        r#"{{eq "a"}}"#,
        "\nERR template: output:1:2: executing \"output\" at <eq \"a\">: error calling eq: missing argument for comparison",
    ),
    (
        "{{lt 1}}",
        "\nERR template: output:1:2: executing \"output\" at <lt>: wrong number of args for lt: want 2 got 1",
    ),
    (
        r#"{{slice .metadata.name 1 2}} {{slice .spec.containers 1}} {{slice "abc" 2 1}}"#,
        "e [map[image:busybox name:c2]] \nERR template: output:1:60: executing \"output\" at <slice \"abc\" 2 1>: error calling slice: invalid slice index: 2 > 1",
    ),
    ("{{with .metadata}}{{.name}} {{$.kind}}{{end}} {{with .nope}}x{{else}}y{{end}}", "web Pod y"),
    ("{{with $x := .kind}}{{$x}}{{end}}{{$y := 5}}{{$y}}{{$y = 6}}{{$y}}", "Pod56"),
    (r#"{{range .spec.containers}}{{if eq .name "c2"}}{{break}}{{end}}{{.name}}{{end}}"#, "c1"),
    (r#"{{range .spec.containers}}{{if eq .name "c1"}}{{continue}}{{end}}{{.name}}{{end}}"#, "c2"),
    ("{{range 3}}{{.}}{{end}} {{range $i := 3}}{{$i}}{{end}}", "012 012"),
    (
        "{{range .kind}}x{{end}}",
        "\nERR template: output:1:8: executing \"output\" at <.kind>: range can't iterate over Pod",
    ),
    ("{{range .spec.replicas}}x{{end}}", "xxx"),
    (r#"{{define "t"}}<{{.}}>{{end}}{{template "t" .kind}}{{template "t"}}"#, "<Pod><<no value>>"),
    (
        r#"{{template "none"}}"#,
        "\nERR template: output:1:11: executing \"output\" at <{{template \"none\"}}>: template \"none\" not defined",
    ),
    (r#"{{block "b" .kind}}[{{.}}]{{end}}"#, "[Pod]"),
    ("a  {{- .kind -}}  b {{/* comment */}} c", "aPodb  c"),
    (
        "{{.metadata.generation}} {{.spec.half}} {{.spec}}",
        "1000000 0.5 map[containers:[map[image:nginx:1 name:c1 ports:[map[containerPort:80]]] map[image:busybox name:c2]] empty:[] flag:true half:0.5 none:<nil> replicas:3]",
    ),
    (
        "{{.spec.containers}}",
        "[map[image:nginx:1 name:c1 ports:[map[containerPort:80]]] map[image:busybox name:c2]]",
    ),
    (r#"{{.metadata.name | printf "%s-%s" "x"}}"#, "x-web"),
    (r#"{{(len .spec.containers) | printf "%d"}}"#, "2"),
    ("{{1.5}} {{1e3}} {{0x10}} {{'a'}} {{-3}} {{1_000}}", "1.5 1000 16 97 -3 1000"),
    ("{{nil}}", "\nERR template: output:1:2: executing \"output\" at <nil>: nil is not a command"),
    ("{{.x", "PARSE template: output:1: unclosed action"),
    ("{{.x}", "PARSE template: output:1: bad character U+007D '}'"),
    ("{{end}}", "PARSE template: output:1: unexpected {{end}}"),
    ("{{if}}x{{end}}", "PARSE template: output:1: missing value for if"),
    ("{{if .x}}", "PARSE template: output:1: unexpected EOF"),
    ("{{range .x}}{{else}}{{else}}{{end}}", "PARSE template: output:1: expected end; found {{else}}"),
    ("{{foo .x}}", r#"PARSE template: output:1: function "foo" not defined"#),
    ("{{$x}}", r#"PARSE template: output:1: undefined variable "$x""#),
    ("{{.x | 3}}", "PARSE template: output:1: non executable command in pipeline stage 2"),
    ("{{.x y}}", r#"PARSE template: output:1: function "y" not defined"#),
    (r#"{{"abc}}"#, "PARSE template: output:1: unterminated quoted string"),
    (
        r#"{{.metadata.name "x"}}"#,
        "\nERR template: output:1:11: executing \"output\" at <.metadata.name>: name is not a method but has arguments",
    ),
    (
        r#"{{"x" "y"}}"#,
        "\nERR template: output:1:2: executing \"output\" at <\"x\">: can't give argument to non-function \"x\"",
    ),
    ("{{.a b c}}", r#"PARSE template: output:1: function "b" not defined"#),
    ("{{.metadata.name.}}", "PARSE template: output:1: unexpected <.> in operand"),
    ("{{(.x}}", "PARSE template: output:1: unclosed left paren"),
    ("{{.x)}}", "PARSE template: output:1: unexpected right paren"),
    ("{{break}}", "PARSE template: output:1: {{break}} outside {{range}}"),
    ("{{3a}}", r#"PARSE template: output:1: bad number syntax: "3a""#),
    ("{{.x | }}", "<no value>"),
    ("{{| .x}}", r#"PARSE template: output:1: unexpected "|" in command"#),
    ("{{}}", "PARSE template: output:1: missing value for command"),
    ("{{ % }}", r#"PARSE template: output:1: unexpected "%" in command"#),
    (r#"{{"a".b}}"#, r#"PARSE template: output:1: unexpected . after term "\"a\"""#),
    ("{{$x := 1, 2}}", r#"PARSE template: output:1: unexpected "," in operand"#),
    ("{{range $a, $b, $c := .x}}{{end}}", "PARSE template: output:1: too many declarations in range"),
    ("{{template foo}}", r#"PARSE template: output:1: unexpected "foo" in template clause"#),
    (
        r#"{{define "a"}}x{{end}}{{define "a"}}y{{end}}"#,
        r#"PARSE template: output:1: template: multiple definition of template "a""#,
    ),
    (
        "{{call .kind}}",
        "\nERR template: output:1:2: executing \"output\" at <call .kind>: error calling call: non-function .kind of type string",
    ),
    (
        "{{.kind.Foo 1}}",
        "\nERR template: output:1:7: executing \"output\" at <.kind.Foo>: can't evaluate field Foo in type interface {}",
    ),
    (
        "{{not}}",
        "\nERR template: output:1:2: executing \"output\" at <not>: wrong number of args for not: want 1 got 0",
    ),
    (
        "{{index}}",
        "\nERR template: output:1:2: executing \"output\" at <index>: wrong number of args for index: want at least 1 got 0",
    ),
    (
        r#"{{printf "%v" .nope}} {{printf "%s" .nope}} {{print .nope}} {{.nope | print}} {{html .nope}}"#,
        "<nil> %!s(<nil>) <nil> <nil> &lt;no value&gt;",
    ),
    (
        "{{len .nope}}",
        "\nERR template: output:1:2: executing \"output\" at <len .nope>: error calling len: reflect: call of reflect.Value.Type on zero Value",
    ),
    (
        "{{len .spec.none}}",
        "\nERR template: output:1:2: executing \"output\" at <len .spec.none>: error calling len: len of nil pointer",
    ),
    ("{{range $k, $v := .spec.none}}x{{end}}ok", "ok"),
    (
        "{{index .nope 1}}",
        "\nERR template: output:1:2: executing \"output\" at <index .nope 1>: error calling index: index of untyped nil",
    ),
    (
        "{{index .spec.none 1}}",
        "\nERR template: output:1:2: executing \"output\" at <index .spec.none 1>: error calling index: index of untyped nil",
    ),
    ("{{ .metadata.labels.app | len }}", "3"),
    ("{{range .spec.containers}}{{range .ports}}{{.containerPort}}{{end}}{{end}}", "80"),
    (r#"{{if and (eq .kind "Pod") (gt (len .spec.containers) 1)}}both{{end}}"#, "both"),
    (r#"{{printf "%-10s|%10s|%+d|% d" "ab" "cd" 5 5}}"#, "ab        |        cd|+5| 5"),
    (r#"{{printf "%6.2f|%-8v|%08.3f" .spec.half .spec.replicas .spec.half}}"#, "  0.50|3       |0000.500"),
    ("{{.text}}", "line1\nline2"),
    (r#"{{printf "%q" .text}}"#, r#""line1\nline2""#),
    (r#"{{"\t\x41\u00e9\101"}} {{`raw\n`}}"#, "\tAéA raw\\n"),
    (
        "{{.spec.containers.name}}",
        "\nERR template: output:1:7: executing \"output\" at <.spec.containers.name>: can't evaluate field name in type interface {}",
    ),
    (
        "{{range .spec.containers}}{{.name.first}}{{end}}",
        "\nERR template: output:1:33: executing \"output\" at <.name.first>: can't evaluate field first in type interface {}",
    ),
    ("{{len (index .spec.containers 0)}}", "3"),
    ("{{eq .nope .spec.none}} {{eq .nope 1}}", "true false"),
];

#[test]
fn output_matches_go() {
    let data = Json::parse(DATA.as_bytes()).unwrap();
    let mut wrong = Vec::new();
    for (text, expected) in CASES {
        let (strict, text) = text.strip_prefix('!').map_or((false, *text), |t| (true, t));
        let got = match Template::parse(text).map(|t| t.strict(strict).execute(&data)) {
            Err(e) => format!("PARSE {e}"),
            Ok(Ok(t)) => t,
            Ok(Err(f)) => format!("{}\nERR {}", f.printed, f.error),
        };
        if got != *expected {
            wrong.push(format!("{text}\n  go:   {expected:?}\n  here: {got:?}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn blocks_count_towards_the_depth_of_a_recursive_template() {
    let call = r#"{{template "a"}}"#;
    for (blocks, calls) in [(0, 299), (149, 2)] {
        let text =
            [r#"{{define "a"}}x"#, &"{{if 1}}".repeat(blocks), call, &"{{end}}".repeat(blocks + 1), call];
        let Err(failure) = Template::parse(&text.concat()).unwrap().execute(&Json::Null) else {
            panic!("no error")
        };
        assert!(failure.error.ends_with("exceeded maximum template depth (100000)"), "{}", failure.error);
        assert_eq!(failure.printed, "x".repeat(calls));
    }
}
