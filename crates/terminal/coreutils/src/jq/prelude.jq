# What jq defines otherwise than jaq, or only jq does; bound after jaq's own definitions, so these count.
def now: $__now;
def env: $ENV;
def localtime: gmtime;
def strflocaltime($f): strftime($f);
def halt_error($code): say_last, halt($code);
def halt_error: halt_error(5);
def __show: tojson | if length > 14 then .[0:11] + "..." else . end;
def __bad($why): error("\(type) (\(__show)) \($why)");
def toboolean: if type == "boolean" then . elif . == "true" then true elif . == "false" then false else __bad("cannot be parsed as a boolean") end;
def transpose: if . == [] then [] else . as $a | (map(length) | max) as $n | [range($n) as $j | [range($a | length) as $i | $a[$i][$j]]] end;
def index($i): indices($i) | .[0];
def rindex($i): indices($i) | .[-1:][0];
def keys: if type == "array" or type == "object" then keys_unsorted | sort else __bad("has no keys") end;
def to_entries: if type == "object" or type == "array" then [keys_unsorted[] as $k | {key: $k, value: .[$k]}] else __bad("has no keys") end;
def from_entries: reduce .[] as $e ({};
  . + {(($e | if type == "object" then
      if has("key") and .key != null and .key != false then .key elif has("k") and .k != null and .k != false then .k
      elif has("name") and .name != null then .name elif has("Name") then .Name elif has("Key") then .Key elif has("K") then .K
      else null end else .[0] end) | if type == "string" then . elif type == "null" then "null" else tojson end):
    ($e | if type == "object" then if has("value") then .value elif has("v") then .v elif has("Value") then .Value else null end else .[1] end)});
# Functions often recurse through this and `walk`, which need much stack, so both count as calls (recursion.rs).
def with_entries(f): __guard(to_entries | map(__guard(f)) | from_entries);
def join($s): reduce .[] as $x (null; (if . == null then "" else . + $s end) +
  ($x | if . == null then "" elif type == "boolean" or type == "number" then tojson else . end)) // "";
def walk(f): def w: __guard(if type == "object" then map_values(w) elif type == "array" then map(w) else . end | f); w;
def del(f): delpaths([path(f)]);
def paths: path(..) | select(length > 0);
def paths(f): path(.. | select(f)) | select(length > 0);
def leaf_paths: paths(scalars);
def in(xs): . as $x | xs | has($x);
def inside(xs): . as $x | xs | contains($x);
def ascii: [.] | implode;
def todate: strftime("%Y-%m-%dT%H:%M:%SZ");
def tonumber: if type == "number" then . elif type == "string" then fromjson else __bad("cannot be parsed as a number") end;
def ascii_downcase: if type == "string" then explode | map(if 65 <= . and . <= 90 then . + 32 else . end) | implode
  else error("explode input must be a string") end;
def ascii_upcase: if type == "string" then explode | map(if 97 <= . and . <= 122 then . - 32 else . end) | implode
  else error("explode input must be a string") end;
def ltrimstr($x): if type == "string" and ($x | type) == "string" and startswith($x) then .[$x | length:] else . end;
def rtrimstr($x): if type == "string" and ($x | type) == "string" and endswith($x) and $x != "" then .[:length - ($x | length)] else . end;
def split($s): if type == "string" and ($s | type) == "string" then if . == "" then [] else . / $s end
  else error("split input and separator must be strings") end;
def flatten: def f: reduce .[] as $i ([]; if $i | type == "array" then . + ($i | f) else . + [$i] end); f;
def flatten($d): def f($d): reduce .[] as $i ([]; if ($i | type == "array") and $d > 0 then . + ($i | f($d - 1)) else . + [$i] end);
  if $d < 0 then error("flatten depth must not be negative") else f($d) end;
def reverse: if . == null then [] elif type == "string" then explode | [range(length - 1; -1; -1) as $i | .[$i]] | implode
  elif type == "array" then [range(length - 1; -1; -1) as $i | .[$i]] else __bad("cannot be reversed, as it is not an array") end;
def tostream: def go($p): if (type == "array" or type == "object") and length > 0
    then (keys_unsorted[] as $k | .[$k] | go($p + [$k])), [$p + [keys_unsorted | last]] else [$p, .] end;
  if (type == "array" or type == "object") and length > 0
    then (keys_unsorted[] as $k | .[$k] | go([$k])), [[keys_unsorted | last]] else [[], .] end;
def fromstream(f): {x: null, e: false} as $init | foreach f as $i ($init;
  if .e then $init else . end
  | if $i | length == 2 then setpath(["e"]; $i[0] | length == 0) | setpath(["x"] + $i[0]; $i[1])
    else setpath(["e"]; $i[0] | length == 1) end; if .e then .x else empty end);
def truncate_stream(s): . as $n | null | s | . as $i | if ($i[0] | length) > $n then [$i[0][$n:]] + $i[1:] else empty end;
def limit($n; f): if $n > 0 then label $out | foreach f as $x (0; . + 1; $x, if . >= $n then break $out else empty end) elif $n == 0 then empty else f end;
def splits($re): splits($re; null);
def splits($re; $flags): split($re; ($flags // "")) | .[];
def @json: tojson;
def @csv: if type != "array" then __bad("cannot be csv-formatted, only array") else
  map(if type == "string" then "\"" + (split("\"") | join("\"\"")) + "\"" elif type == "number" or type == "boolean" then tojson
    elif . == null then "" else __bad("is not valid in a csv row") end) | join(",") end;
def @tsv: if type != "array" then __bad("cannot be tsv-formatted, only array") else
  map(if type == "string" then (split("\\") | join("\\\\") | split("\t") | join("\\t") | split("\n") | join("\\n") | split("\r") | join("\\r"))
    elif type == "number" or type == "boolean" then tojson
    elif . == null then "" else __bad("is not valid in a tsv row") end) | join("\t") end;
def @sh: def q: if type == "string" then "'" + (split("'") | join("'\\''")) + "'" elif type == "array" or type == "object"
    then __bad("can not be escaped for shell") else tojson end;
  if type == "array" then map(q) | join(" ") else q end;
def sort: if type == "array" then sort_by(.) else __bad("cannot be sorted, as it is not an array") end;
def abs: if type == "number" then if . < 0 then -. else . end else __bad("has no absolute value") end;
def trimstr($x): ltrimstr($x) | rtrimstr($x);
def pick(f): . as $top | reduce path(f) as $p (null; setpath($p; $top | getpath($p)));
def combinations: if length == 0 then [] else .[0][] as $x | (.[1:] | combinations) as $w | [$x] + $w end;
def combinations($n): . as $dot | [range($n)] | map($dot) | combinations;
# The loops, with their iterations counted (recursion.rs).
def repeat(f): def r: __iteration | (f, r); r;
def recurse(f): def r: __iteration | (., (f | r)); r;
def recurse(f; cond): recurse(f | select(cond));
def while(cond; update): def r: __iteration | if cond then ., (update | r) else empty end; r;
def until(cond; update): def r: __iteration | if cond then . else update | r end; r;
# jaq's own divide by zero, which is an error here.
def infinite: 1e308 * 10;
def nan: infinite - infinite;
def isinfinite: . == infinite or . == -infinite;
def isnan: type == "number" and . < .;
def isfinite: type == "number" and (isinfinite | not);
def isnormal: type == "number" and (. == 0 or isnan or isinfinite | not);
