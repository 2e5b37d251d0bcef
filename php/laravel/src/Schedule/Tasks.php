<?php

declare(strict_types=1);

namespace Pogod\Laravel\Schedule;

use Illuminate\Console\Events\CommandStarting;
use Illuminate\Console\Events\ScheduledTaskFailed;
use Illuminate\Console\Events\ScheduledTaskFinished;
use Illuminate\Console\Events\ScheduledTaskStarting;
use Illuminate\Console\Scheduling\Event;
use Illuminate\Console\Scheduling\Schedule;
use Illuminate\Contracts\Events\Dispatcher;

/**
 * Watches the tasks of one schedule:run, so that none keeps its mutex.
 *
 * @internal
 */
final class Tasks
{
    public function subscribe(Dispatcher $events): void
    {
        $events->listen(CommandStarting::class, $this->commandStarting(...));
        $events->listen(ScheduledTaskStarting::class, $this->starting(...));
        $events->listen([ScheduledTaskFinished::class, ScheduledTaskFailed::class], $this->finished(...));
    }

    private function commandStarting(CommandStarting $event): void
    {
        if ($event->command === 'schedule:run') {
            array_map($this->watchMutex(...), app(Schedule::class)->events());
        }
    }

    private function starting(ScheduledTaskStarting $event): void
    {
        $task = $event->task;
        $this->watchMutex($task); // with APP_ENV=testing there is no CommandStarting

        // @mago-expect analysis:non-existent-property(2) later versions of Laravel have it
        if (isset($task->releaseOnTerminationSignals)) {
            $task->releaseOnTerminationSignals = false; // the signals of a PHP host are pogod's
        }
    }

    private function finished(ScheduledTaskFinished|ScheduledTaskFailed $event): void
    {
        if ($event->task->mutex instanceof WatchedMutex) {
            $event->task->mutex->handOver();
        }
    }

    /** sudo closes the descriptor of a watch, so the task of another user would seem to have ended. */
    private function watchMutex(Event $task): void
    {
        if (!$task->user) {
            WatchedMutex::attachTo($task);
        }
    }
}
