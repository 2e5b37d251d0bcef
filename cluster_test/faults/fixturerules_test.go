package faults_test

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/command"
	"pogod/queue"
)

// lostNodeReason is why an attempt ends whose node was killed.
const lostNodeReason = "the node that ran it was lost"

// afterRestart returns the lists that a node must show when it has opened a fixture. They are those
// of the account, with three changes: a suspect is an ordinary job, an offer has gone back, and a reserved job was
// interrupted. All are ready, in the place that they had in line. Only a restore interrupts a remote worker.
func (o *opening) afterRestart() listings {
	o.T.Helper()
	want := listings{}
	for path, items := range o.Lists {
		want[path] = []fields{}
		for _, item := range items {
			known := fields{}
			maps.Copy(known, o.Unlisted[item.text("id")])
			maps.Copy(known, item)
			want[path] = append(want[path], known)
		}
	}

	for _, q := range want["queues"] {
		name := q.text("queue")
		ready, reserved, suspects := jobsPath(name, "ready"), jobsPath(name, "reserved"), jobsPath(name, "suspect")
		var held, freed []fields
		for _, job := range want[reserved] {
			switch {
			case runsRemotely(job) && !o.isRestored():
				held = append(held, job)
				continue
			case queue.IsOffer(job.text("worker")):
				takeOfferBack(q, job)
			default:
				began := interrupt(o.T, job, o.interruption(), o.reportedOutput(job))
				if q["waiting_since"] == nil { // or else another job has waited for longer
					replaceTold(q, fields{"waiting_since": laterThan(began)})
				}
				q["released"] = q.number("released") + 1
			}
			q["reserved"] = q.number("reserved") - 1
			q["pending"] = q.number("pending") + 1
			freed = append(freed, job)
		}

		for _, job := range slices.Concat(freed, want[suspects]) {
			job["state"] = "ready"
			want[ready] = inLine(want[ready], job)
			q["oldest_pending_at"] = want[ready][0]["pushed_at"]
		}
		want[reserved] = held
		delete(want, suspects)
		delete(q, "suspects")
	}

	for _, schedule := range want["schedules"] {
		if o.Tasks != nil && schedule.text("name") == "report" { // its task in the background was cut off
			schedule["troubled_tasks"] = schedule.number("troubled_tasks") + 1
		}
	}
	return want
}

// takeOfferBack ends the offer of a queue's only job. That spends no attempt.
func takeOfferBack(q, job fields) {
	job["attempts"] = job.number("attempts") - 1
	replaceTold(job, fields{"reserved_at": nil, "reserved_by": "", "worker": ""})
	q["waiting_since"] = job["pushed_at"]
}

// interrupt ends the attempt of a reserved job, and returns when that began. Its number of attempts stays.
func interrupt(t *testing.T, job fields, reason, output string) time.Time {
	t.Helper()
	began, err := time.Parse(time.RFC3339, job.text("reserved_at"))
	if err != nil {
		t.Fatal(err)
	}

	if history, told := job["history"].([]any); told {
		job["history"] = append(slices.Clone(history), map[string]any{
			"attempt": job["attempts"], "started_at": job["reserved_at"], "ended_at": laterThan(began),
			"node": job["reserved_by"], "worker": job["worker"],
			"outcome": "interrupted", "reason": reason, "output": output,
		})
	}
	job["reason"], job["output"] = reason, output
	replaceTold(job, fields{"reserved_at": nil, "reserved_by": "", "worker": ""})
	replaceTold(job, fields{"uncounted_attempts": job.number("uncounted_attempts") + 1})
	delete(job, "lease_ends_at")
	return began
}

// replaceTold changes those of the fields that the release has listed.
func replaceTold(item, changes fields) {
	for name, value := range changes {
		if _, told := item[name]; told {
			item[name] = value
		}
	}
}

// inLine puts a job back among the ready ones. In the story, a job that comes back has never been
// overtaken, so its place is before all that were pushed later.
func inLine(line []fields, job fields) []fields {
	number := jobNumber(job.text("id"))
	place := slices.IndexFunc(line, func(other fields) bool { return jobNumber(other.text("id")) > number })
	if place < 0 {
		place = len(line)
	}
	return slices.Insert(line, place, job)
}

// jobNumber is the part of an id that rises with each push.
func jobNumber(id string) uint64 {
	parsed, _ := command.ParseJobID(id)
	return parsed.Seq
}

// laterThan stands for a time that is known only to be after this one.
type laterThan time.Time

func (l laterThan) String() string { return "a time after " + time.Time(l).Format(time.RFC3339Nano) }

// differences asks a node for each of the lists, and returns where it says something else.
func (l listings) differences(n *harness.Node) (all []string) {
	for _, path := range slices.Sorted(maps.Keys(l)) {
		all = append(all, differences(path, l[path], listed(n, path))...)
	}
	return all
}

// differences lists where got is not what is wanted. An object may have more fields than are wanted.
func differences(path string, want, got any) (all []string) {
	switch want := want.(type) {
	case []fields:
		return listDifferences(path, want, got)
	case []any:
		return listDifferences(path, want, got)
	case fields:
		if got, ok := got.(fields); ok {
			return fieldDifferences(path, want, got)
		}
	case map[string]any:
		if got, ok := got.(map[string]any); ok {
			return fieldDifferences(path, want, got)
		}
	case laterThan:
		if at, err := time.Parse(time.RFC3339, fmt.Sprint(got)); err == nil && at.After(time.Time(want)) {
			return nil
		}
	default:
		if want == got {
			return nil
		}
	}
	return []string{fmt.Sprintf("%s is %.200q, not %.200q", path, fmt.Sprint(got), fmt.Sprint(want))}
}

func listDifferences[T any](path string, want []T, got any) (all []string) {
	list, ok := got.([]T)
	if !ok || len(list) != len(want) {
		return []string{fmt.Sprintf("%s is\n%v\nnot\n%v", path, got, want)}
	}
	for i := range want {
		all = append(all, differences(fmt.Sprintf("%s[%d]", path, i), want[i], list[i])...)
	}
	return all
}

func fieldDifferences(path string, want, got fields) (all []string) {
	for _, name := range slices.Sorted(maps.Keys(want)) {
		if value, ok := got[name]; ok {
			all = append(all, differences(path+"."+name, want[name], value)...)
		} else {
			all = append(all, path+" lacks "+name)
		}
	}
	return all
}
