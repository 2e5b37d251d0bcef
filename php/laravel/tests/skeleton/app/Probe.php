<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Queue\Events\Looping;
use Illuminate\Support\Facades\Event;

/** A job that calls one of its methods, to show what its worker does. */
final class Probe implements ShouldQueue
{
    public function __construct(public string $method, public ?int $timeout = null)
    {
    }

    public function handle(): void
    {
        $this->{$this->method}();
    }

    /** Notes the queue's events from now on, each with the queues that it names. */
    private function listen(): void
    {
        Event::listen('Illuminate\Queue\Events\*', function (string $name, array $event): void {
            Ledger::add('events', class_basename($name));
            if ($event[0] instanceof Looping) {
                Ledger::add('looping', "{$event[0]->connectionName} {$event[0]->queue}");
            }
        });
    }

    /** Lets the worker take no job until the ledger has a gate. */
    private function hold(): void
    {
        Event::listen(function (Looping $event): ?bool {
            Ledger::add('held', 'looping');

            return Ledger::of('gate') ? null : false;
        });
    }

    /** Makes the worker hang once between two jobs, as soon as the ledger has an outage, until it has a gate. */
    private function hang(): void
    {
        Event::listen(function (Looping $event): void {
            Ledger::add('looping', 'once more');
            if (Ledger::of('outage') && !Ledger::of('hanging')) {
                Ledger::add('hanging', (string) getmypid());
                while (!Ledger::of('gate')) {
                    usleep(20_000);
                }
            }
        });
    }

    /** Waits for the gate in a call that a signal ends. */
    private function select(): void
    {
        Ledger::add('select', 'began');
        $pair = stream_socket_pair(STREAM_PF_UNIX, STREAM_SOCK_STREAM, 0);
        do {
            [$read, $none] = [[$pair[0]], null];
            $quiet = @stream_select($read, $none, $none, 0, 200_000) === 0;
        } while ($quiet && !Ledger::of('gate'));

        Ledger::add('select', $quiet ? 'undisturbed' : 'interrupted');
    }

    /** Leaves the cache with a tenant. */
    private function switchCache(): void
    {
        (fn () => $this->directory = storage_path('cache/tenant'))->call(app('cache.store')->getStore());
        Ledger::add('switched', 'cache');
    }

    private function edition(): void
    {
        Ledger::add('edition', 'first edition');
    }

    private function quit(): void
    {
        Ledger::add('command', $_SERVER['argv'][1]);
        Ledger::add('booted', $GLOBALS['boot'] ??= uniqid());
        app('queue.worker')->shouldQuit = true;
    }

    private function look(): void
    {
        $ofRequest = '/^(REQUEST_(?!TIME)|HTTP_(?!PROXY)|SERVER_|REMOTE_|QUERY_|GATEWAY_|PATH_INFO|CONTENT_)/';
        $names = preg_grep($ofRequest, array_keys($_SERVER));
        $request = http_build_query(array_intersect_key($_SERVER, array_flip($names)));

        Ledger::add('saw', implode(' ', $_SERVER['argv']) . " in {$_SERVER['SCRIPT_NAME']}: $request " . url('cart'));
    }

    private function dump(): void
    {
        dump(['apples' => 3]);
    }
}
