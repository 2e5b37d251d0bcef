<?php

declare(strict_types=1);

namespace Pogod\Tests\Features;

use Closure;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Stamp;

function service(string $name): object
{
    return boot()->getContainer()->get("app.$name");
}

function console(string $arguments, Closure $check, int $per = 1): array
{
    return command(site()->php('console.php') . " $arguments", $check, $per);
}

function messageCount(string $transport): int
{
    return service('transports')->get($transport)->getMessageCount();
}

/** A check: the transport has so many more messages. */
function holds(int $more, string $transport = 'async'): Closure
{
    return changes(fn (): int => messageCount($transport), $more);
}

/** In one commit. */
function atOnce(Closure $work): void
{
    site()->way->isPeer() ? Tables::database()->transactional($work) : service('client')->together($work);
}

function send(string $does = 'tick', string|int $data = ''): void
{
    service('bus')->dispatch(new Message($does, $data));
}

function sendMany(int $count, string $does = 'tick', int $bytes = 256): void
{
    atOnce(fn () => many($count, fn () => send($does, text($bytes))));
}

function setUpTable(): void
{
    site()->way->isPeer() && service('transports')->get('async')->setup();
}

/** Fills the failure transport. The file "ids" has those of the newest seven messages. */
function park(int $count, int $bytes = 256): void
{
    $envelope = new Envelope(new Message('tick', text($bytes)), [
        new Stamp\BusNameStamp('messenger.bus.default'),
        new Stamp\SentToFailureTransportStamp('async'),
        new Stamp\RedeliveryStamp(0),
        new Stamp\ErrorDetailsStamp('RuntimeException', 0, str_repeat('The gateway answered 503. ', 60)),
    ]);
    $send = fn (): Envelope => service('transports')->get('failed')->send($envelope);

    setUpTable();
    inChunks($count - 7, fn (int $some) => atOnce(fn () => many($some, $send)));
    site()->write('ids', json_encode(many(7, fn () => $send()->last(Stamp\TransportMessageIdStamp::class)->getId())));
}

function newIds(int $first, int $count = 1): string
{
    return implode(' ', array_slice(json_decode(site()->read('ids')), $first, $count));
}

function startConsumer(float $sleep = 0.05): void
{
    setUpTable();
    if (site()->way !== Way::Hosted) {
        site()->start(site()->php('console.php') . " messenger:consume async --quiet --sleep=$sleep");
    }
}

/** The figure for each tick of the messages. */
function handles(Closure $send, int $ticks, ?Closure $check = null): array
{
    return worked(fn () => send('waitAtGate'), $send, $ticks, $check ?? holds(0));
}

$both = [Way::Extension, Way::Http];
$workers = [...$both, Way::Hosted];

return [
    new Scene('Symfony', $both, 'failed messages', [1000, 20_000], onTable: true, fill: park(...), rows: [
        'messenger:failed:show' => fn (int $n) => console('messenger:failed:show', says("There are $n messages")),
        'messenger:failed:show --stats, each' => fn (int $n) =>
            console('messenger:failed:show --stats --max=1000000', says("Message   $n"), $n),
        'getMessageCount() of failed messages' => fn (int $n) =>
            Meter::loop(times(100), fn () => messageCount('failed'), gives($n)),
        'messenger:failed:show ID' => fn () => console('messenger:failed:show ' . newIds(0), says('answered 503')),
        'messenger:failed:retry ID' => fn () =>
            console('messenger:failed:retry --force ' . newIds(1), changes(ticks(...), 1)),
        'messenger:failed:remove, five ids' => fn () =>
            console('messenger:failed:remove --force ' . newIds(2, 5), holds(-5, 'failed')),
        'messenger:failed:remove --all, each' => fn (int $n) =>
            console('messenger:failed:remove --all --force', holds(-messageCount('failed'), 'failed'), $n),
    ]),
    new Scene('Symfony', $both, 'failed messages of 20 KB', [30, 600], onTable: true, rows: [
        'messenger:failed:retry ID of large ones' => function (int $n): array {
            park($n, 20_000);

            return console('messenger:failed:retry --force ' . newIds(0), changes(ticks(...), 1));
        },
    ]),

    new Scene('Symfony', $both, 'bytes', [256, 10_000], onTable: true, fill: setUpTable(...), rows: [
        'dispatch()' => fn (int $n) => Meter::loop(times(150), fn () => send('tick', text($n)), holds(times(150))),
    ]),
    new Scene('Symfony', $both, 'at once', [200, 2000], onTable: true, fill: setUpTable(...), rows: [
        'together(), each message' => fn (int $n) => Meter::loop(2, fn () => sendMany($n), holds(2 * $n), $n),
    ]),
    new Scene('Symfony', [...$both, Way::ThreeNodes], 'calls', [150], rows: [
        'a lock' => fn (int $n) => Meter::loop($n, function (): bool {
            $isMine = ($lock = service('locks')->createLock('report'))->acquire();
            $lock->release();

            return $isMine;
        }, gives(true)),
        'a lock that is held' => function (int $n): array {
            ($held = service('locks')->createLock('held'))->acquire();

            return Meter::loop($n, fn () => service('locks')->createLock('held')->acquire(), gives(false));
        },
        'consume() of a limiter' => function (int $n): array {
            $consume = fn (): int => service('limiter')->create()->consume()->getRemainingTokens();

            return Meter::loop($n, $consume, gives(1_000_000 - $n));
        },
    ]),

    new Scene('Symfony', $workers, 'messages', [100], onTable: true, fill: fn () => startConsumer(), rows: [
        'handling an empty message' => fn (int $n) => handles(fn () => sendMany($n), $n),
        'handling a message of 100 KB' => fn () => handles(fn () => sendMany(times(25), bytes: 100_000), times(25)),
        'handling a message that fails' => fn (int $n) =>
            handles(fn () => sendMany($n, 'fail'), $n, holds($n, 'failed')),
    ]),
    new Scene('Symfony', $workers, 'in a job', [20, 100, 790], fill: fn () => startConsumer(), alone: [
        'step(), each' => fn (int $n) => handles(fn () => send('steps', $n), $n),
        'all(), each child' => fn (int $n) => handles(fn () => send('children', $n), $n),
    ]),
    new Scene('Symfony', $workers, onTable: true, rows: [
        'from a dispatch to its start' => function (): array {
            startConsumer(sleep: 1);

            return timeToStart(fn () => send('noteStart'));
        },
    ]),

    new Scene('Symfony', $both, onTable: true, rows: [
        'an empty command' => fn () => console('--version', says('Symfony')),
        'an empty page' => fn () => page('/', fn (): bool => true),
    ]),
];
