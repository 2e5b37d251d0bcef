<?php

declare(strict_types=1);

namespace Pogod\Tests;

use PHPUnit\Framework\Attributes\DataProvider;
use PHPUnit\Framework\Attributes\TestWith;
use PHPUnit\Framework\TestCase;
use Pogod\Answers\Answer;
use Pogod\Answers\Code;
use Pogod\Answers\HubCode;
use Pogod\Calls\Queues;
use Pogod\Calls\Store;
use Pogod\Http\Api;
use Pogod\Http\QueueCalls;
use Pogod\Native\NativeQueues;
use Pogod\Native\NativeStore;
use Pogod\Remote\HttpStore;
use Pogod\Tests\Outbox\SharedNode;
use Symfony\Component\Process\Process;

/** Each call of Queues and Store has its effect, by either way. ClientTest compares the answers to odd arguments. */
final class WaysTest extends TestCase
{
    use SharedNode;

    public static function queues(): array
    {
        $http = new QueueCalls(Api::ofSettings(), fn () => null);

        return ['extension' => [new NativeQueues()], 'HTTP' => [$http]];
    }

    public static function stores(): array
    {
        return ['extension' => [new NativeStore()], 'HTTP' => [new HttpStore(Api::ofSettings())]];
    }

    #[DataProvider('queues')]
    public function testJobsComeAndGo(Queues $queues): void
    {
        $id = $this->accepted($queues->push($this->queue, 'a', ['priority' => 1]))['id'];
        $this->accepted($queues->pushMany($this->queue, ['b', 'c'], []));
        $this->accepted($queues->pushEach([['queue' => $this->queue, 'payload' => 'd']]));
        $this->assertEqualsCanonicalizing(['a', 'b', 'c', 'd'], $this->payloads());

        $first = $this->accepted($queues->list($this->queue, 'ready', 3, ''));
        $rest = $this->accepted($queues->list($this->queue, 'ready', 3, $first['cursor']));
        $this->assertSame([3, 1, ''], [count($first['jobs']), count($rest['jobs']), $rest['cursor']]);

        $this->assertSame(Code::ACCEPTED, $queues->delete($this->queue, $id));
        $this->assertSame(['b', 'c', 'd'], $this->payloads());
        $this->assertSame(3, $this->accepted($queues->clear($this->queue))['count']);
        $this->assertSame(Code::TOO_LARGE, Answer::decode($queues->push('small', str_repeat('x', 101), []))->code);
    }

    #[DataProvider('queues')]
    public function testFailedJobs(Queues $queues): void
    {
        $ids = $this->accepted($queues->pushMany($this->queue, ['retried', 'restarted', 'forgotten', 'x'], []))['ids'];
        foreach ($ids as $id) {
            $delivery = json_decode(pogo_queue_reserve([$this->queue]))->id;
            pogo_queue_step($this->queue, $delivery, 'done', '1', []);
            pogo_queue_fail($this->queue, $delivery, "$id broke");
        }
        $this->assertCount(2, $this->accepted($queues->failed($this->queue, 2))['failed']);

        $this->accepted($queues->retryFailed($this->queue, $ids[0]));
        $this->accepted($queues->restartFailed($this->queue, $ids[1]));
        $this->assertSame(1, $this->accepted($queues->forgetFailed($this->queue, $ids[2]))['count']);
        $this->assertSame(1, $this->accepted($queues->purgeFailed($this->queue))['count']);

        foreach (['retried' => 1, 'restarted' => 0] as $payload => $steps) {
            $job = json_decode(pogo_queue_reserve([$this->queue]));
            $this->assertSame($payload, $job->payload);
            $this->assertCount($steps, $this->accepted(pogo_queue_steps($this->queue, $job->id))['steps']);
            pogo_queue_ack($this->queue, $job->id);
        }
    }

    #[DataProvider('queues')]
    public function testPauses(Queues $queues): void
    {
        $isPaused = fn (): bool => json_decode($queues->status($this->queue))->queues[0]->paused;
        $queues->push($this->queue, 'a', []);

        $this->accepted($queues->pause($this->queue));
        $this->assertTrue($isPaused());
        $this->accepted($queues->resume($this->queue));
        $this->assertFalse($isPaused());
        $this->accepted($queues->pauseFor($this->queue, 3600.0));
        $this->assertTrue($isPaused());
        $this->accepted($queues->resume($this->queue));
        $this->accepted($queues->pauseFor($this->queue, 0.01));
        self::$directory->await('the pause is over', fn (): bool => !$isPaused());
    }

    #[DataProvider('queues')]
    public function testPausesOfNames(Queues $queues): void
    {
        $status = fn (): array => json_decode($queues->status($this->queue), true)['queues'][0];
        foreach (['0', 'App\Mail', 'other'] as $name) {
            $queues->push($this->queue, $name, ['name' => $name]);
        }

        $this->accepted($queues->pause($this->queue, '0'));
        $this->accepted($queues->pauseFor($this->queue, 3600.0, 'App\Mail'));
        [$endless, $timed] = $status()['paused_names'];
        $this->assertSame(['name' => '0', 'until' => null, 'jobs' => 1], $endless);
        $this->assertGreaterThan(time() + 3000, strtotime($timed['until']));
        $this->assertSame([false, ['other']], [$status()['paused'], $this->payloads()]);

        $this->accepted($queues->resume($this->queue));
        $this->accepted($queues->pause($this->queue));
        $this->accepted($queues->resume($this->queue, '0'));
        $this->assertSame([true, ['0', 'other']], [$status()['paused'], $this->payloads()]);
    }

    #[DataProvider('queues')]
    public function testAPushReplacesTheWaitingJob(Queues $queues): void
    {
        $options = ['unique_key' => 'k', 'on_duplicate' => 'replace'];
        $id = $this->accepted($queues->push($this->queue, 'a', $options))['id'];
        $replaced = ['ok' => true, 'id' => $id, 'replaced' => true, 'code' => 1];

        $this->assertSame($replaced, $this->accepted($queues->push($this->queue, 'b', $options)));
        $each = $queues->pushEach([['queue' => $this->queue, 'payload' => 'c', 'options' => $options]]);
        $this->assertSame([$replaced], $this->accepted($each)['results']);
        $this->assertSame(['c'], $this->payloads());
    }

    #[DataProvider('queues')]
    public function testSignalsOutboxAndEvents(Queues $queues): void
    {
        $id = $this->accepted($queues->push($this->queue, 'a', ['unique_key' => 'k']))['id'];
        $this->assertSame($id, $this->accepted($queues->signal($this->queue, $id, 'one', '1'))['id']);
        $this->assertSame($id, $this->accepted($queues->signalKey($this->queue, 'k', 'two', '2'))['id']);
        $this->assertTrue(Answer::decode($queues->signalKey($this->queue, 'other', 'two', '2'))->lacksJob());

        $rows = ['outbox' => $this->queue, 'keys' => [$this->queue]];
        $rows['round'] = $this->accepted($queues->outbox('look', ['outbox' => $this->queue], 60.0))['round'];
        $rows['pushes'] = [['queue' => $this->queue, 'payload' => 'row']];
        $this->accepted($queues->outbox('push', $rows, 60.0));
        $this->accepted($queues->outbox('push', $rows, 60.0));
        $this->assertSame(['a', 'row'], $this->payloads());

        $this->assertSame(HubCode::NO_APP, $queues->publish('unknown', ['orders'], 'shipped', '{}', []));
    }

    #[DataProvider('stores')]
    public function testLocks(Store $store): void
    {
        $name = $this->queue;
        $lock = fn (): ?array => json_decode($store->lockGet($name), true)['lock'] ?? null;

        $this->accepted($store->lockAcquire($name, 'one', 3600.0, []));
        $this->assertSame(Code::UNMET, Answer::decode($store->lockAcquire($name, 'two', 0.0, ['wait' => 0.01]))->code);
        $this->assertSame(Code::UNMET, Answer::decode($store->lockRelease($name, 'two'))->code);
        $this->accepted($store->lockRefresh($name, 'one', 7200.0));
        $this->assertSame('one', $lock()['owner']);
        $this->assertGreaterThan(3600, $lock()['expires_in']);

        $this->accepted($store->lockRelease($name, 'one'));
        $this->accepted($store->lockAcquire($name, 'two', 0.0, []));
        $this->accepted($store->lockForceRelease($name));
        $this->assertNull($lock());
    }

    #[DataProvider('stores')]
    public function testValues(Store $store): void
    {
        $key = $this->queue;

        $this->accepted($store->kvAdd($key, 'first', 0.0));
        $this->assertSame(Code::UNMET, Answer::decode($store->kvAdd($key, 'second', 0.0))->code);
        $this->accepted($store->kvSet($key, 'third', 3600.0));
        $this->assertSame(Code::UNMET, Answer::decode($store->kvExtend($key, 7200.0, 'first'))->code);
        $this->accepted($store->kvExtend($key, 7200.0, 'third'));
        $kept = $this->accepted($store->kvGet($key));
        $this->assertSame('third', $kept['value']);
        $this->assertGreaterThan(3600, $kept['expires_in']);
        $this->assertSame(Code::UNMET, Answer::decode($store->kvDelete($key, 'first'))->code);
        $this->accepted($store->kvDelete($key, null));

        $this->assertSame(2, $this->accepted($store->kvIncrement($key, 2, 0.0, null))['count']);
        $this->assertSame(Code::UNMET, Answer::decode($store->kvIncrement($key, 2, 0.0, 3))->code);
        $this->assertSame(1, $this->accepted($store->kvClear($key))['count']);
    }

    /** That of 0.6 lacks only this function. */
    public function testOldExtensionIsRefusedWithBothVersions(): void
    {
        $script = 'require $argv[1]; try { new Pogod\Client(); } catch (Exception $e) { echo $e->getMessage(); }';
        $options = ['-d', 'disable_functions=pogo_worker_follow', '-r', $script, __DIR__ . '/../src/autoload.php'];
        $said = (new Process([PHP_BINARY, ...$options], timeout: 180))->mustRun()->getOutput();

        $this->assertStringMatchesFormat('%spogo.so of pogod 0.6 or earlier%sneeds that of 0.7 or later%s', $said);
    }

    public function testACallThatThePreviousExtensionLacksNamesBothVersions(): void
    {
        $script = 'require $argv[1]; try { (new Pogod\Native\NativeStore())->kvGetMany([]); }'
            . 'catch (Exception $e) { echo $e->getMessage(); }';
        $options = ['-d', 'disable_functions=pogo_kv_get_many', '-r', $script, __DIR__ . '/../src/autoload.php'];
        $said = (new Process([PHP_BINARY, ...$options], timeout: 180))->mustRun()->getOutput();

        $this->assertStringMatchesFormat('%spogo.so of pogod 0.7%sneeds that of 0.8%s', $said);
    }

    /** @param string $mark the function by which the package tells pogo.so from another extension of that name */
    #[TestWith([''])]
    #[TestWith(['pogo_websocket_publish_with'])]
    public function testOnlyWithAnotherExtensionCallsGoOverHttp(string $mark): void
    {
        // A wrong URL makes each call over HTTP leave an error.
        $script = <<<'PHP'
            require $argv[1];
            $job = [$q = $argv[2], '1-1'];
            $calls = [
                'push' => [$q, '', []], 'pushMany' => [$q, [''], []], 'pushEach' => [[]],
                'outbox' => ['look', ['outbox' => $q], 60.0], 'status' => [$q], 'list' => [$q, 'ready', 1, ''],
                'failed' => [$q, 1], 'retryFailed' => $job, 'restartFailed' => $job, 'forgetFailed' => $job,
                'purgeFailed' => [$q], 'signal' => [...$job, 's', '1'], 'signalKey' => [...$job, 's', '1'],
                'delete' => $job, 'clear' => [$q], 'pause' => [$q], 'pauseFor' => [$q, 1.0], 'resume' => [$q],
                'publish' => ['app', ['c'], 'e', '1', []], 'lockGet' => [$q], 'kvGet' => [$q],
            ];
            foreach ($calls as $call => $arguments) {
                $node = new Pogod\Node\Gateway(fn () => new Pogod\Http\Api('no URL', null, null, null, null, 30), null);
                $node->$call(...$arguments);
                echo $node->lastError() === null ? 'n' : 'h';
            }
            PHP;
        $arguments = [__DIR__ . '/../src/autoload.php', $this->queue];
        $php = new Process([PHP_BINARY, '-d', "disable_functions=$mark", '-r', $script, ...$arguments], timeout: 180);

        $this->assertSame(str_repeat($mark === '' ? 'n' : 'h', 21), $php->mustRun()->getOutput());
    }

    private function accepted(string $json): array
    {
        $answer = Answer::decode($json);
        $this->assertTrue($answer->isAccepted(), $json);

        return $answer->fields;
    }
}
