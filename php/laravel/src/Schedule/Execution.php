<?php

declare(strict_types=1);

namespace Pogod\Laravel\Schedule;

use Illuminate\Console\Scheduling\CallbackEvent;
use Illuminate\Console\Scheduling\Event;
use Pogod\Scheduled\Printed;
use Pogod\Scheduled\Reporter;
use Pogod\Scheduled\TaskRun;
use Throwable;

/**
 * Reports one run of a task, with its output.
 *
 * @internal
 */
final class Execution
{
    private readonly TaskRun $run;

    private ?Printed $printed = null;
    private ?OutputFile $file = null;
    private ?ExitWatch $watch = null;
    private string $output = '';

    public function __construct(private readonly Reporter $reporter, private readonly Event $task, string $key)
    {
        $next = Description::next($task);
        $this->run = $task->runInBackground ? $reporter->beginInBackground($key, $next) : $reporter->begin($key, $next);
    }

    /** Returns '' for success. */
    public static function errorOfExit(int $code): string
    {
        return $code === 0 ? '' : "exit code $code";
    }

    /** Call it after the task's last before() callback. */
    public function startRecording(): void
    {
        if ($this->task instanceof CallbackEvent) {
            $this->printed = new Printed();

            return;
        }

        $this->file = OutputFile::of($this->task);
        if ($this->task->runInBackground && !$this->task->user) { // sudo passes on neither the watch nor its path
            $this->watch = Background::watch($this->reporter->schedule, $this->run, $this->file);
        }
    }

    /** Call it before the task's first after() callback. */
    public function stopRecording(): void
    {
        $this->output .= $this->printed?->stop();
        if ($this->file !== null && !$this->task->runInBackground) {
            $this->output .= $this->file->read();
            $this->file->restore($this->task);
            $this->file->tidy();
        }

        $this->file?->restore($this->task);
        $this->printed = $this->file = null;
    }

    /** Laravel is done with the task, which may go on in the background. */
    public function finish(): void
    {
        $this->release();
        if (!$this->task->runInBackground) {
            $this->reporter->end($this->run->ended($this->error(), $this->output));
        } elseif ($this->watch === null) {
            $this->reporter->end($this->run->lostFromSight('It runs in the background, and cannot be followed.'));
        }
    }

    public function fail(Throwable $e): void
    {
        $this->release();
        $this->reporter->end($this->run->ended(TaskRun::errorOf($e), $this->output));
    }

    private function release(): void
    {
        $this->stopRecording();
        if ($this->watch !== null) {
            Background::leave($this->watch);
        }
    }

    private function error(): string
    {
        $code = (int) $this->task->exitCode;

        return $code !== 0 && $this->task instanceof CallbackEvent ? 'it has returned false' : self::errorOfExit($code);
    }
}
