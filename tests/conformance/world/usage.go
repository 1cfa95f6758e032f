package world

import (
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
)

// Usage is the cost of processes since they started.
type Usage struct {
	CPUSeconds   float64 // user and system time
	PeakKiB      int64   // peak resident memory, including mapped files
	AnonymousKiB int64   // current resident memory, without mapped files
}

// UsageOf returns the sum of the usage of running processes.
func UsageOf(pids ...int) (Usage, error) {
	var u Usage
	for _, pid := range pids {
		stat, err1 := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
		status, err2 := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
		if err := errors.Join(err1, err2); err != nil {
			return u, err
		}
		// utime and stime, in ticks of 10 ms.
		for _, field := range strings.Fields(string(stat))[13:15] {
			ticks, err := strconv.ParseFloat(field, 64)
			if err != nil {
				return u, err
			}
			u.CPUSeconds += ticks / 100
		}
		for label, sum := range map[string]*int64{"VmHWM:": &u.PeakKiB, "RssAnon:": &u.AnonymousKiB} {
			var kib int64
			_, rest, _ := strings.Cut(string(status), label)
			if _, err := fmt.Sscan(rest, &kib); err != nil {
				return u, fmt.Errorf("process %d: %s %w", pid, label, err)
			}
			*sum += kib
		}
	}
	return u, nil
}
