<?php

declare(strict_types=1);

namespace Pogod\Laravel\Schedule;

use Illuminate\Console\Events\CommandFinished;
use Illuminate\Console\Events\CommandStarting;
use Illuminate\Contracts\Events\Dispatcher;
use Illuminate\Foundation\Bootstrap\HandleExceptions;
use Illuminate\Support\Facades\Date;
use Illuminate\Support\Str;
use Pogod\Laravel\Node;
use Pogod\Scheduled\RemoteScheduler;
use Pogod\Scheduled\Reporter;

/**
 * Reports the tasks of a schedule:run that cron or schedule:work has started.
 *
 * @internal
 */
final class RemoteRun
{
    private const COMMAND = 'schedule:run';

    /** Two of the chunks in which PHP takes its memory. */
    private const SPARE_BYTES = 4 << 20;

    private ?Reporter $reporter = null;
    private ?TaskReports $reports = null;

    /** @mago-expect analysis:less-specific-argument(2) a listener gets the event that it has named */
    public function subscribe(Dispatcher $events): void
    {
        $events->listen(CommandStarting::class, fn (object $event) => rescue(fn () => $this->starting($event)));
        $events->listen(CommandFinished::class, fn (object $event) => rescue(fn () => $this->finished($event)));
    }

    private function starting(CommandStarting $event): void
    {
        if ($event->command !== self::COMMAND || !RemoteScheduler::isReported(self::name(), Node::gateway())) {
            return;
        }

        // Laravel frees this to report a lack of memory. If that report ran out too, ours would not follow.
        HandleExceptions::$reservedMemory = str_repeat(' ', self::SPARE_BYTES);

        if ($this->reporter === null) { // a process may call the command again
            $this->reporter = RemoteScheduler::reporter(self::name(), Node::gateway());
            $this->reports = new TaskReports($this->reporter);
            app('events')->subscribe($this->reports);
        }
        $this->reporter->enterSlot(Date::now()->startOfMinute());
    }

    private function finished(CommandFinished $event): void
    {
        if ($event->command !== self::COMMAND || $this->reporter === null) {
            return;
        }

        if ($event->exitCode === 0) {
            // @mago-expect analysis:possible-method-access-on-null it is set with the reporter
            $this->reports->noteRest();
        }
        $this->reporter->close();
        Background::sweep();
    }

    /** Two environments have different tasks, and each list would remove those of the other. */
    public static function name(): string
    {
        return (string) config('services.pogod.scheduler') ?: Str::slug(config('app.name') . ' ' . config('app.env'));
    }
}
