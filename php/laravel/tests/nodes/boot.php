<?php

// What the application of SeparateNodesTest does as it boots.

declare(strict_types=1);

namespace App\Nodes;

use App\Ledger;
use Illuminate\Cache\RateLimiting\Limit;
use Illuminate\Queue\Events\JobProcessed;
use Illuminate\Queue\Events\JobProcessing;
use Illuminate\Queue\Events\JobQueued;
use Illuminate\Support\Carbon;
use Illuminate\Support\Facades\Artisan;
use Illuminate\Support\Facades\Event;
use Illuminate\Support\Facades\RateLimiter;

require_once __DIR__ . '/jobs.php';

if (getenv('MINUTE')) {
    Carbon::setTestNow(getenv('MINUTE'));
}

// The job goes to the queue that only this node works.
Artisan::command('nodes:dispatch {job} {times=1} {--with=1 : processes that begin together}', function (): void {
    $class = __NAMESPACE__ . '\\' . $this->argument('job');

    meet('dispatching', (int) $this->option('with'));
    for ($i = 0; $i < $this->argument('times'); $i++) {
        dispatch(new $class())->onQueue(node());
    }
});

// All six workers ask at once, so they race for the last place.
RateLimiter::for('five', function (): Limit {
    meet('asking', 6);

    return Limit::perHour(5);
});

Event::listen(fn (JobQueued $event) => Ledger::add('queued', node()));

// Any node may settle a killed holder, and at any time, so that is not noted.
Event::listen(function (JobProcessed $event): void {
    if ($event->job->getQueue() === node() && $event->job->resolveName() !== Holder::class) {
        Ledger::add($event->job->isReleased() ? 'refused' : 'ended', node());
    }
});

// Stands for a delay that outlasts the last dispatch, however slow the machine is.
Event::listen(function (JobProcessing $event): void {
    if ($event->job->resolveName() === Debounced::class) {
        awaitLedger('gate');
    }
});
