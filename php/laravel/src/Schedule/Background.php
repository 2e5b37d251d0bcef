<?php

declare(strict_types=1);

namespace Pogod\Laravel\Schedule;

use Illuminate\Console\Events\CommandFinished;
use Illuminate\Console\Events\ScheduledBackgroundTaskFinished;
use Illuminate\Contracts\Events\Dispatcher;
use Pogod\Laravel\Node;
use Pogod\Scheduled\Reporter;
use Pogod\Scheduled\TaskRun;

/**
 * Follows a run with runInBackground(), which outlives the scheduler's process. A stop of the node waits for it.
 *
 * The run is the note of an ExitWatch. schedule:finish reports its end, and deletes the note. So a note left when
 * all its processes are gone is of a run that was cut off, or whose end the node has not confirmed.
 *
 * @internal
 */
final class Background
{
    /** Tells schedule:finish the path of the note. */
    private const VARIABLE = 'POGO_SCHEDULED_NOTE';

    /** Seconds after which the file of another machine is deleted. */
    private const LOST_AFTER = 7 * 86_400;

    private const JSON = JSON_INVALID_UTF8_SUBSTITUTE | JSON_THROW_ON_ERROR;

    private function __construct(
        private readonly string $schedule,
        private readonly TaskRun $run,
        private readonly OutputFile $output,
    ) {
    }

    /** For every process of the application, because any may be a schedule:finish. */
    public static function listen(Dispatcher $events): void
    {
        $events->listen(ScheduledBackgroundTaskFinished::class, static function (object $event): void {
            rescue(static fn () => self::finished((int) $event->task->exitCode));
        });

        // Laravel does not find a task whose command has changed since it began, and then sends no such event.
        $events->listen(CommandFinished::class, static function (CommandFinished $event): void {
            if ($event->command === 'schedule:finish' && $event->exitCode === 0) {
                // @mago-expect analysis:possible-method-access-on-null Artisan's events have an input and an output
                rescue(static fn () => self::finished((int) $event->input->getArgument('code')));
            }
        });
    }

    /** Call it right before the command starts, and leave() when it has. */
    public static function watch(string $schedule, TaskRun $run, OutputFile $output): ExitWatch
    {
        $watch = ExitWatch::begin((new self($schedule, $run, $output))->note(), ExitWatch::OF_RUNS);
        $_ENV[self::VARIABLE] = $watch->path; // Symfony's Process passes that on

        return $watch;
    }

    public static function leave(ExitWatch $watch): void
    {
        unset($_ENV[self::VARIABLE]);
        $watch->handOver();
    }

    /** Reports the runs of this machine whose notes are left. */
    public static function sweep(): void
    {
        $isNodeAway = false; // then the others are left to the next sweep
        ExitWatch::sweep(static function (string $note) use (&$isNodeAway): bool {
            $left = self::ofNote($note);
            $run = $left->run->hasEnded()
                ? $left->run
                : $left->run->cutOff('its processes have ended without a result', $left->output->read());
            $isNodeAway = $isNodeAway || !$left->report($run);

            return !$isNodeAway;
        }, ExitWatch::OF_RUNS);

        if (!$isNodeAway) { // the notes that are left need their output
            OutputFile::sweep();
        }
        self::sweepLostMachines();
    }

    /** A machine that shares the folder may never come back, and its locks cannot be seen from here. */
    private static function sweepLostMachines(): void
    {
        $folder = ExitWatch::directory(ExitWatch::OF_RUNS);
        foreach (@scandir($folder) ?: [] as $name) {
            $isOwn = str_contains($name, gethostname() . '@');
            if (!$isOwn && is_file("$folder/$name") && @filemtime("$folder/$name") < time() - self::LOST_AFTER) {
                @unlink("$folder/$name");
            }
        }
    }

    private static function finished(int $exitCode): void
    {
        $path = (string) getenv(self::VARIABLE);
        $note = is_file($path) ? (string) file_get_contents($path) : '';
        if ($note === '') {
            return;
        }

        $begun = self::ofNote($note);
        if ($begun->run->hasEnded()) {
            return;
        }

        $run = $begun->run->ended(Execution::errorOfExit($exitCode), $begun->output->read());
        file_put_contents($path, (new self($begun->schedule, $run, $begun->output))->note());
        if ($begun->report($run)) {
            unlink($path);
        }
    }

    private function report(TaskRun $ended): bool
    {
        $reporter = new Reporter($this->schedule, node: Node::gateway());
        $reporter->end($ended);

        return $reporter->close();
    }

    private function note(): string
    {
        // @mago-expect analysis:falsable-return-statement,invalid-return-statement self::JSON throws in place of false
        return json_encode([$this->schedule, $this->run, $this->output->path, $this->output->from], self::JSON);
    }

    private static function ofNote(string $note): self
    {
        [$schedule, $run, $path, $from] = json_decode($note, true, flags: JSON_THROW_ON_ERROR);

        return new self($schedule, new TaskRun($run), new OutputFile($path, $from));
    }
}
