<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Journey;
use App\Ledger;
use App\Step;
use App\Traveller;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Queue;
use Illuminate\Support\Facades\Redis;
use PHPUnit\Framework\Attributes\DataProvider;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Move\RedisQueues;
use Pogod\Laravel\Node;
use Pogod\Laravel\Tests\Support\MoveTestCase;
use Pogod\Move\Token;

final class MoveTest extends MoveTestCase
{
    #[DataProvider('kinds')]
    public function testJobsKeepTheirOrderTimeAndAttempts(string $kind): void
    {
        $this->serveBeside($kind);
        $old = Queue::connection('old');
        $old->push(new Traveller('running'));
        $old->pop();
        $old->push(new Traveller('tried'), '', 'mail');
        $old->pop('mail')->release(1000);
        $ready = array_map(fn (int $n): string => "ready $n", range(1, 260));
        $old->bulk(array_map(fn (string $name) => new Traveller($name), $ready));
        $due = now()->addDays(30)->startOfSecond();
        $old->later($due, new Traveller('delayed', luggage: "'\"é\0"));

        [$status, $said] = $this->move('old pogod --dry-run');
        $this->assertMatchesRegularExpression('/default +261 +0 +1\s+mail +1 +0 +0\s.*Nothing was changed/s', $said);
        $this->assertSame([0, 0, 262], [$status, Queue::totalSize(), $old->size()]);

        [$status, $said] = $this->move('old pogod', php: $kind === 'sqlite' ? 'php' : 'pogod php');
        $this->assertMatchesRegularExpression('/default +261 +0 +1\s+mail +1 +0 +0\s.*1 still run in old/s', $said);
        $this->assertSame([0, 1, 0], [$status, $old->size(), $old->size('mail')]);
        $this->assertSame($ready, $this->namesOf($this->jobs('ready')));
        [$delayed] = $this->jobs('delayed');
        $this->assertSame(Traveller::class, $delayed['name']);
        $this->assertContains(strtotime($delayed['due_at']) - $due->timestamp, range(0, 5));

        $this->server->run('pogod queue run mail ' . $this->jobs('delayed', 'mail')[0]['id']);
        $tried = Queue::pop('mail');
        $this->assertSame(2, $tried->attempts());
        $tried->release();

        [$status, $said] = $this->move('pogod old', php: $kind === 'sqlite' ? 'php' : 'pogod php');
        $this->assertSame([0, 0], [$status, Queue::totalSize()], $said);
        $this->assertSame([false], array_unique(array_column(Node::status(), 'paused')));
        $this->assertSame(3, $old->pop('mail')->attempts());
        $popped = array_map(fn () => ['payload' => $old->pop()->getRawBody()], $ready);
        $this->assertSame([$ready, null], [$this->namesOf($popped), $old->pop()]);

        $dueAt = $kind === 'redis'
            ? current(Redis::zrange('queues:default:delayed', 0, 0, ['withscores' => true]))
            : DB::connection('old')->table('jobs')->max('available_at');
        $this->assertContains((int) $dueAt - $due->timestamp, range(0, 6));
    }

    #[TestWith(['redis'])]
    #[TestWith(['sqlite'])]
    public function testWhatPogodRefusesIsPutBackAndListed(string $kind): void
    {
        $this->serveBeside($kind, tomlChanges: [
            'max_payload_bytes = 1048576' => 'max_payload_bytes = 1000', // "small" does not exist yet
            '[web]' => "[queue.full]\nmax_messages = 2\n[web]",
        ]);
        $old = Queue::connection('old');
        foreach (['a', 'large 1', 'b', 'large 2'] as $name) {
            $old->push(new Traveller($name, luggage: strlen($name) > 1 ? str_repeat('x', 1000) : ''), '', 'small');
            $old->push(new Traveller($name), '', 'full');
        }
        $old->later(1000, new Traveller('large 3', luggage: str_repeat('x', 1000)), '', 'small');
        $old->pushRaw('{"attempts":0,"from":"elsewhere"}', 'small');
        $old->pushRaw('{"attempts":0,"job":"X@handle","backoff":[1,5]}', 'small');
        $old->push(new Traveller('c'), '', 'a <name> with spaces');

        [$status, $said] = $this->move('old pogod');
        $this->assertSame(1, $status);
        $this->assertMatchesRegularExpression('/3 of small stay: .*max_payload_bytes \(App.Traveller with 1/', $said);
        $this->assertStringContainsString('1 of small stay: it is no Laravel job', $said);
        $this->assertStringContainsString('1 of small stay: its payload is not understood', $said);
        $this->assertMatchesRegularExpression('/2 of full stay: .*full/', $said);
        $this->assertStringContainsString('1 of a <name> with spaces stay: ', $said);

        $this->assertSame([['a', 'b'], 4], [$this->namesOf($this->jobs('ready', 'small')), Queue::totalSize()]);
        $this->assertSame([5, 2, 1], array_map($old->size(...), ['small', 'full', 'a <name> with spaces']));
        $next = fn (string $queue): array => ['payload' => $old->pop($queue)->getRawBody()];
        $popped = array_map($next, ['small', 'small', 'full', 'full']);
        $this->assertSame(['large 1', 'large 2', 'b', 'large 2'], $this->namesOf($popped));
    }

    public function testChildrenStay(): void
    {
        $this->serveBeside('redis');
        dispatch(new Traveller('parent'));
        $parent = json_decode(pogo_queue_reserve(['default'], 60));
        $child = ['queue' => 'default', 'payload' => $parent->payload];
        $delayed = $child + ['options' => ['delay' => 600]];
        pogo_queue_push_children('default', $parent->id, 'all', [$child, $child, $delayed]);
        pogo_queue_join('default', $parent->id, 'all');
        pogo_queue_fail('default', json_decode(pogo_queue_reserve(['default'], 60))->id);
        dispatch(new Traveller('no child'));

        [, $said] = $this->move('pogod old');
        $this->assertStringContainsString('2 of default stay: it is a child', $said);
        $this->assertStringContainsString('1 of default stay: it has failed, and is a child', $said);
        $this->assertSame([3, 1, 1], [Queue::size(), count($this->jobs('failed')), Queue::connection('old')->size()]);
    }

    public function testFailedJobsGoOutAndJobsWithStepsStay(): void
    {
        $this->serveBeside('redis');
        dispatch(new Step('failed', 'fail succeed'));
        $this->artisan('queue:work --once');
        dispatch(new Journey());
        Bus::batch(array_map(fn (int $n) => new Traveller("in parts $n"), range(1, 1001)))->onQueue('bulk')->dispatch();
        Queue::connection()->pause('bulk');

        [$status, $said] = $this->move('pogod old');
        $this->assertSame(1, $status);
        $this->assertMatchesRegularExpression('/1 of default stay: it has steps.*App.Journey /', $said);
        $this->assertSame([1, []], [Queue::size(), $this->jobs('failed')]);
        $this->assertSame([false, true], [Node::status('default')[0]['paused'], Node::status('bulk')[0]['paused']]);
        $this->assertSame(1001, Queue::connection('old')->size('bulk'));
        $this->assertArrayNotHasKey('pogodBulk', Queue::connection('old')->pop('bulk')->payload());

        $this->artisan('queue:retry all');
        $retried = Queue::connection('old')->pop();
        $this->assertSame([Step::class, 1], [$retried->resolveName(), $retried->attempts()]);
        $this->assertNull(Queue::connection('old')->pop());
    }

    public function testJobsThatWaitWithoutATimeGoOutAndNoSuccessorOvertakes(): void
    {
        $this->serveBeside('sqlite');
        $this->pushWithKey('retried', 'a');
        pogo_queue_release('default', json_decode(pogo_queue_reserve(['default']))->id, 1000);
        $this->pushWithKey('after the retry', 'a');
        $this->pushWithKey('paused', 'b', 'Wild');
        pogo_queue_release('default', json_decode(pogo_queue_reserve(['default']))->id);
        $this->pushWithKey('after the paused', 'b');
        pogo_queue_pause('default', name: 'Wild');
        $this->pushWithKey('ready', 'c');

        [$status, $said] = $this->move('pogod old');

        $this->assertSame([0, 0], [$status, Queue::totalSize()], $said);
        $this->assertStringContainsString('paused in "default": "Wild". The pauses stay behind', $said);
        $rows = DB::connection('old')->table('jobs')->orderBy('available_at')->orderBy('id')->get()->all();
        $names = $this->namesOf(array_map(get_object_vars(...), $rows));
        $this->assertSame(['ready', 'paused', 'after the paused', 'retried', 'after the retry'], $names);
        $this->assertLessThanOrEqual(time(), $rows[2]->available_at);
    }

    public function testAPayloadThatIsReplacedDuringTheMoveGoesOutToo(): void
    {
        $this->serveBeside('sqlite');
        $this->pushWithKey('first', 'a');
        DB::connection('old')->beforeExecuting(function (string $query, array $values): void {
            if (str_contains(json_encode($values), 'first')) {
                $this->pushWithKey('last', 'a');
            }
        });

        $this->moveHere('pogod old');

        $rows = DB::connection('old')->table('jobs')->orderBy('id')->get()->all();
        $this->assertSame(['first', 'last'], $this->namesOf(array_map(get_object_vars(...), $rows)));
        $this->assertSame(0, Queue::totalSize());
    }

    /** The moved copy may have run before the second push, so that one counts although its payload is the same. */
    public function testAPushOfTheSamePayloadDuringTheMoveGoesOutToo(): void
    {
        $this->serveBeside('sqlite');
        $this->pushWithKey('same', 'a');
        $payload = json_decode(pogo_queue_list('default', 'ready'))->jobs[0]->payload;
        DB::connection('old')->beforeExecuting(function (string $query, array $values) use (&$payload): void {
            if ($payload !== null && str_contains(json_encode($values), 'same')) {
                pogo_queue_push_with('default', $payload, ['unique_key' => 'a', 'on_duplicate' => 'replace']);
                $payload = null;
            }
        });

        $this->moveHere('pogod old');

        $this->assertSame([2, 0], [DB::connection('old')->table('jobs')->count(), Queue::totalSize()]);
    }

    public function testAJobWithAKeyThatComesDueDuringTheMoveGoesOutOnce(): void
    {
        $this->serveBeside('sqlite');
        $this->pushWithKey('late', 'a');
        $payload = json_decode(pogo_queue_list('default', 'ready'))->jobs[0]->payload;
        pogo_queue_push_with('default', $payload, ['unique_key' => 'a', 'on_duplicate' => 'debounce', 'delay' => 1]);
        DB::connection('old')->beforeExecuting(function (string $query, array $values): void {
            if (str_contains(json_encode($values), 'late')) {
                $this->project->await('it is due', fn () => json_decode(pogo_queue_list('default', 'ready'))->jobs);
            }
        });

        $this->moveHere('pogod old');

        $this->assertSame([1, 0], [DB::connection('old')->table('jobs')->count(), Queue::totalSize()]);
    }

    public function testAChunkThatIsOlderThanItsKeyNeedsForce(): void
    {
        $this->serveBeside('redis');
        Queue::connection('old')->push(new Traveller('parked'));
        $yesterday = time() - 86400 . strstr(Token::create('default', 9999)->text, '.');
        (new RedisQueues('old'))->park('default', new Token($yesterday), 1);

        [$status, $said] = $this->move('old pogod');
        $this->assertSame([1, 0], [$status, Queue::totalSize()]);
        $this->assertStringContainsString('1 jobs of default were on their way on ', $said);
        $this->assertSame([0, 1], [$this->move('old pogod --force')[0], Queue::totalSize()]);
    }

    public function testWatchingTakesStragglersAndKeepsOtherMoversOut(): void
    {
        $this->serveBeside('redis', workers: 1);
        $old = Queue::connection('old');
        $old->push(new Traveller('released'));
        $held = $old->pop();
        $watching = $this->startArtisan('pogod:move old pogod --watch');
        $log = fn (): string => $this->project->read('storage/logs/processes.log');
        $this->project->await('it watches', fn () => str_contains($log(), 'Watching'));

        $this->assertStringContainsString('Another pogod:move runs', $this->move('pogod old')[1]);
        $held->release();
        $this->assertSame(['PogodJob'], $this->project->await('it has run', fn () => Ledger::of('released')));
        $watching->signal(SIGINT);
        $this->assertSame(0, $watching->wait());
    }

    public function testBadInputChangesNothing(): void
    {
        $this->serveBeside('redis');
        Queue::connection('old')->push(new Traveller('stays'));
        $cases = [
            'olt pogod' => [2, 'config/queue.php has no connection [olt]. It has: sync, '],
            'old redis' => [2, 'Exactly one of the two'],
            'sync pogod' => [2, 'pogod:move knows the drivers redis and database, and [sync] has sync'],
            'old pogod --queue=mail,other' => [0, 'old (mail, other) has no jobs.'],
        ];
        foreach ($cases as $arguments => [$status, $message]) {
            $this->assertStringContainsString($message, ($said = $this->move($arguments))[1]);
            $this->assertSame($status, $said[0], $arguments);
        }

        $this->server->kill();
        $this->assertSame([1, 1], [$this->move('old pogod')[0], Queue::connection('old')->size()]);
    }

    private function namesOf(array $jobs): array
    {
        return array_map(fn (array $job) => unserialize(json_decode($job['payload'])->data->command)->name, $jobs);
    }

    private function pushWithKey(string $traveller, string $key, string $name = 'Tame'): void
    {
        $payload = (fn () => $this->createPayload(new Traveller($traveller), 'default'))->call(Queue::connection());
        pogo_queue_push_with('default', $payload, ['unique_key' => $key, 'on_duplicate' => 'replace', 'name' => $name]);
    }
}
