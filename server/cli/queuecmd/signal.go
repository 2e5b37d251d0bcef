package queuecmd

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"pogod/internal/command"
	"pogod/internal/terminal"
	"pogod/internal/textfile"
	"pogod/queue"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
)

// signalFlags are the flags of "queue signal".
type signalFlags struct{ uniqueKey, valueFile console.OnceFlag }

func signalCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "signal QUEUE ID NAME [VALUE]",
		Short: "Send a signal to a job",
		Long: `signal wakes the job that waits for the signal NAME. A job that does not wait for it yet
keeps it, also a failed job. The id of a job that was retried reaches the new job.
--unique-key takes the place of ID: the last job that has had the key, also if it has failed.

VALUE is what the job's wait returns: by default true, and also for null. If it is not
JSON, it is sent as a string. So 42 is a number, and '"42"' and paid are strings. A value
that begins with a brace, a bracket or a quote must be JSON. If VALUE is -, it is read from
standard input. Put -- before a value that begins with a dash. A job keeps at most 1 MiB of
results and values.

The first signal of a name counts. A later one changes nothing and is no error, so you
can repeat the command. signal fails if the job is done or deleted, or if its wait for
that signal has timed out.`,
		Example: `  pogod queue signal orders 1763849472123-57 delivered
  pogod queue signal orders --unique-key order:1234 paid '{"amount":1250}'
  pogod queue signal orders 1763849472123-57 approved --value-file answer.json`,
	}

	var flags signalFlags
	ask.Command(con, cmd, []ask.Arg{queueArg, receiverArg, signalArg}, flags.send)
	cmd.Flags().Var(&flags.uniqueKey, "unique-key", "send it to the job with this `key`; give no ID")
	cmd.Flags().Var(&flags.valueFile, "value-file", "send the value in this `file`; -: standard input")
	console.CompleteFlag(cmd, "unique-key")
	cmd.Args = flags.checkArgs

	complete := cmd.ValidArgsFunction
	cmd.ValidArgsFunction = func(cmd *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
		if flags.uniqueKey != "" && len(args) > 0 {
			return cobra.NoFileCompletions(cmd, args, typed)
		}
		return complete(cmd, args, typed)
	}
	return cmd
}

func (f *signalFlags) checkArgs(cmd *cobra.Command, args []string) error {
	form, what := cmd.Use, []ask.Arg{queueArg, receiverArg, signalArg}
	if f.uniqueKey != "" {
		form, what = "signal QUEUE --unique-key KEY NAME [VALUE]", []ask.Arg{queueArg, signalArg}
	}
	if len(args) <= len(what) {
		return ask.Takes(form, what...)(cmd, args)
	}

	if f.valueFile != "" {
		return console.Usage("--value-file takes the place of VALUE: leave out one of them")
	}
	return ask.Takes(form, append(what, valueArg)...)(cmd, args)
}

func (f *signalFlags) send(ctx context.Context, q *ask.Question, args []string) (err error) {
	name, rest := args[0], args[1:]
	signal := api.Signal{UniqueKey: string(f.uniqueKey)}
	if signal.UniqueKey == "" {
		signal.Job, rest = rest[0], rest[1:]
	}
	signal.Name = rest[0]

	// The first signal counts, so one that was meant otherwise must not be sent.
	if f.uniqueKey != "" && looksLikeJobID(signal.Name) {
		return console.Usage("--unique-key takes the place of ID: leave out one of them")
	}
	if !utf8.ValidString(signal.Name) || !utf8.ValidString(signal.UniqueKey) {
		return console.Usage("the name and the key must be UTF-8")
	}
	signal.Value, err = f.value(ctx, q, rest[1:])
	if err != nil {
		return err
	}

	c := onQueue(api.SignalJob, name)
	c.Body, err = unescapedJSON(signal)
	if err != nil {
		return err
	}
	return ask.Show(ctx, q, c, func(sent *api.Signalled) error {
		return q.Printf("%s\n", signalled(sent, signal.Name))
	})
}

func looksLikeJobID(text string) bool {
	const earliest = 1e12 // a time in 2001, which tells an id from a name such as 2026-12
	id, ok := command.ParseJobID(text)
	return ok && id.Millis >= earliest
}

// value returns the JSON of the value, from what is left of the arguments or from a file. It is nil if none is given.
func (f *signalFlags) value(ctx context.Context, q *ask.Question, args []string) (json.RawMessage, error) {
	file := string(f.valueFile)
	switch {
	case slices.Equal(args, []string{"-"}):
		file = "-"
	case len(args) > 0:
		value, err := typedValue(strings.TrimPrefix(args[0], textfile.Mark)) // "$(cat FILE)" keeps the mark
		if err != nil {
			return nil, console.Usage("%v", err)
		}
		return value, nil
	case file == "":
		return nil, nil
	}

	read, err := readPayload(ctx, q, "--value-file", file)
	if err != nil {
		return nil, err
	}
	return typedValue(strings.TrimRight(string(unmarked(read)), "\r\n"))
}

// typedValue turns what people type into JSON.
func typedValue(text string) (json.RawMessage, error) {
	trimmed := strings.TrimSpace(text)
	switch lower := strings.ToLower(trimmed); {
	case trimmed == "": // as after a pipe that has failed
		return nil, errors.New(`the value is empty: leave it out to send true, or give '""' for an empty string`)
	case len(text) > api.MaxPush: // it was not read to its end
		return nil, fmt.Errorf("the value is too long: %w", queue.ErrStepLimit)
	case !utf8.ValidString(text):
		return nil, errors.New("the value is not UTF-8: encode it, with base64 for example")
	case lower == "true" || lower == "false": // as a string, "False" would be true in PHP
		return []byte(lower), nil
	case json.Valid([]byte(trimmed)):
		return []byte(trimmed), nil
	case strings.ContainsAny(trimmed[:1], `{["`):
		return nil, errors.New(`the value begins like JSON, but is not: put it in single quotes, as in '{"paid":true}'`)
	}
	return unescapedJSON(text)
}

// signalled says what a signal has done.
func signalled(sent *api.Signalled, name string) string {
	switch {
	case sent.Duplicate:
		return fmt.Sprintf("%s already has the signal %s, and keeps the first value", terminal.Line(sent.ID),
			quotedName(name))
	case sent.Woken:
		return fmt.Sprintf("%s has the signal %s, and is ready", terminal.Line(sent.ID), quotedName(name))
	}
	return fmt.Sprintf("%s keeps the signal %s: it does not wait for it now", terminal.Line(sent.ID), quotedName(name))
}
