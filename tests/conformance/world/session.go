package world

import (
	"bytes"
	"crypto/rand"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strconv"
	"time"
	"unicode/utf8"
)

// Env returns the environment variables for a script.
func Env(o Options) []string {
	env := []string{
		"HOME=/root", "PATH=/usr/local/bin:/usr/bin:/bin", "PWD=/root", "USER=root", "TERM=dumb", "LANG=C.UTF-8", "TZ=UTC",
	}
	if o.Members > 1 {
		env = append(env, "ETCDCTL_ENDPOINTS=127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379")
	}
	return env
}

// Session is a bash process that runs commands in sequence and captures their output.
type Session struct {
	cmd   *exec.Cmd
	in    io.WriteCloser
	out   *os.File
	mark  string
	left  []byte
	Limit time.Duration // timeout per command
}

// loop reads NUL-terminated commands from descriptor 3 and runs them in the same shell, with empty standard
// input. It preserves `$?` between commands.
const loop = `alias k=kubectl; shopt -s expand_aliases; LAST=0; while IFS= read -r -d '' -u 3 COMMAND; do
eval "(exit $LAST); $COMMAND" </dev/null 3<&-
LAST=$?; printf '%s%d\n' "$MARK" "$LAST"
done`

// NewSession starts bash in /root.
func NewSession(o Options) (*Session, error) {
	var nonce [12]byte
	if _, err := rand.Read(nonce[:]); err != nil {
		return nil, err
	}
	s := &Session{mark: fmt.Sprintf("\x01%x\x01", nonce), Limit: 300 * time.Second}
	cr, cw, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	or, ow, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	s.cmd = exec.Command("/bin/bash", "--noprofile", "--norc", "-c", "MARK='"+s.mark+"'; "+loop, "bash")
	s.cmd.Dir, s.cmd.Env = "/root", Env(o)
	s.cmd.Stdout, s.cmd.Stderr, s.cmd.ExtraFiles = ow, ow, []*os.File{cr}
	if err := s.cmd.Start(); err != nil {
		return nil, err
	}
	cr.Close()
	ow.Close()
	s.in, s.out = cw, or
	return s, nil
}

// Run runs a command and returns its exit status and output, including any output of background jobs.
func (s *Session) Run(command string) ([]byte, int, error) {
	if _, err := s.in.Write(append([]byte(command), 0)); err != nil {
		return nil, 0, err
	}
	if err := s.out.SetReadDeadline(time.Now().Add(s.Limit)); err != nil {
		return nil, 0, err
	}
	buf := make([]byte, 64<<10)
	for {
		if i := bytes.Index(s.left, []byte(s.mark)); i >= 0 {
			if j := bytes.IndexByte(s.left[i:], '\n'); j >= 0 {
				out := bytes.Clone(s.left[:i])
				status, err := strconv.Atoi(string(s.left[i+len(s.mark) : i+j]))
				s.left = bytes.Clone(s.left[i+j+1:])
				if err == nil && (!utf8.Valid(out) || bytes.IndexByte(out, 0) >= 0) {
					err = fmt.Errorf("the output is not text (pipe it through hexdump -C): %q", out)
				}
				return out, status, err
			}
		}
		n, err := s.out.Read(buf)
		if err != nil {
			return s.left, 0, fmt.Errorf("after %q: %w", command, err)
		}
		s.left = append(s.left, buf[:n]...)
	}
}
