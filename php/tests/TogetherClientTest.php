<?php

declare(strict_types=1);

namespace Pogod\Tests;

use DomainException;
use Fiber;
use JsonSerializable;
use PHPUnit\Framework\Attributes\TestWith;
use PHPUnit\Framework\TestCase;
use Pogod\Client;
use Pogod\Pushes\Succession;
use Pogod\PushesFailed;
use Pogod\Tests\Outbox\SharedNode;
use Pogod\Tests\Support\PlainPhp;

final class TogetherClientTest extends TestCase
{
    use SharedNode;

    public function testTheJobsComeAtTheEndInOneCommit(): void
    {
        $client = new Client();

        $result = $client->together(function () use ($client): string {
            foreach (range(1, 100) as $n) {
                (new Client())->push($n % 2 ? $this->queue : "$this->queue-even", "$n");
            }
            $this->assertSame([], $this->payloads());

            return $client->push($this->queue, 'last');
        });

        $this->assertSame('{"ok":true,"id":"","collected":true,"code":1}', $result);
        $this->assertEquals([...range(1, 99, 2), 'last'], $this->payloads());
        $jobs = fn (string $queue): array => json_decode(pogo_queue_list($queue, 'ready'), true)['jobs'];
        $times = array_column([...$jobs($this->queue), ...$jobs("$this->queue-even")], 'pushed_at');
        $this->assertSame([101], array_values(array_count_values($times)));
    }

    public function testTheLastOfItsReplacingPushesStays(): void
    {
        $client = new Client();
        $options = ['unique_key' => 'k', 'on_duplicate' => 'replace'];
        $pushAll = fn () => array_map(fn (int $n) => $client->push($this->queue, "$n", $options), [1, 2, 3]);

        // There, another push with the key would get takes_key_from.
        (new Succession($this->queue, '1-1', 'k'))->during(fn () => $client->together($pushAll));

        $this->assertSame(['3'], $this->payloads());
    }

    public function testALongLoopIsSentOnTheWay(): void
    {
        $client = new Client();

        $client->together(function () use ($client): void {
            array_map(fn (int $n) => $client->push($this->queue, "$n"), range(1, 1500));
            $this->assertCount(1000, $this->payloads());
            $client->pushMany($this->queue, ['1501']);
            $client->push($this->queue, '1502');
            $client->together(fn () => $client->push($this->queue, '1503'));
            $this->assertCount(1503, $this->payloads());
            $client->push($this->queue, '1504');
        });

        $this->assertEquals(range(1, 1504), $this->payloads());
    }

    public function testItsEndSaysWhichPushesFailed(): void
    {
        $client = new Client();

        try {
            $client->together(function () use ($client): void {
                $client->push($this->queue, 'first');
                $client->push('small', str_repeat('x', 101), ['name' => 'Invoice']);
                $client->push($this->queue, "\xff");
                $client->push($this->queue, 'x', ['dealy' => 1]);
                $client->push($this->queue, 'last');

                throw new DomainException('of the application');
            });
            $this->fail('Nothing was thrown.');
        } catch (PushesFailed $e) {
            $this->assertStringStartsWith('3 of 5 pushes failed: push 1, Invoice to "small" has', $e->getMessage());
            $this->assertSame([1 => 3, 2 => 5, 3 => 5], array_column($e->failures, 'code', 'index'));
            $this->assertSame([3, 'of the application'], [$e->getCode(), $e->getPrevious()->getMessage()]);
        }

        $this->assertSame(['first', 'last'], $this->payloads());
        $this->assertNotSame('', json_decode($client->push($this->queue, 'at once'))->id);
    }

    public function testAnExceptionWhileItSendsHidesNoLoss(): void
    {
        $client = new Client();
        $name = new class () implements JsonSerializable {
            public function jsonSerialize(): never
            {
                throw new DomainException('as the handler of a signal may throw');
            }
        };

        try {
            $client->together(function () use ($client, $name): void {
                $client->push($this->queue, 'held');
                $client->push($this->queue, 'held too', ['name' => $name]);
                try {
                    $client->pushMany($this->queue, ['not reached']);
                } catch (DomainException) {
                    $client->push($this->queue, 'last');
                }
            });
            $this->fail('Nothing was thrown.');
        } catch (PushesFailed $e) {
            $this->assertSame(['held' => 5, 'held too' => 5], array_column($e->failures, 'code', 'payload'));
        }

        $this->assertSame(['last'], $this->payloads());
    }

    public function testItListsOnlySoManyFailures(): void
    {
        $client = new Client();

        try {
            $client->together(fn () => array_map(fn () => $client->push('a b', 'x'), range(1, 1200)));
            $this->fail('Nothing was thrown.');
        } catch (PushesFailed $e) {
            $this->assertSame([1000, 1200], [count($e->failures), $e->failed]);
            $this->assertStringEndsWith('; and 1195 more', $e->getMessage());
        }
    }

    public function testOtherFibersAndStepsKeepTheirPushes(): void
    {
        $client = new Client();
        $fiber = new Fiber(fn () => $client->together(function () use ($client): void {
            $client->push($this->queue, 'held');
            $step = pogo_queue_collect(fn () => $client->together(function () use ($client): void {
                $client->push($this->queue, 'of a step');
                $client->signalKey($this->queue, 'nobody', 'sends what is held');
            }));
            $this->assertSame(['of a step'], array_column($step, 'payload'));
            $client->push($this->queue, 'held too');
            Fiber::suspend();
        }));

        $fiber->start();
        $client->push($this->queue, 'at once');
        $fiber->resume();

        $this->assertSame(['held', 'at once', 'held too'], $this->payloads());
    }

    #[TestWith(['exit'])]
    #[TestWith(['ini_set("memory_limit", "8M") && str_repeat("x", 1 << 30)'])]
    #[TestWith(['pcntl_fork() ? pcntl_wait($status) : exit'])]
    public function testAScriptThatEndsWithinItLosesNothing(string $end): void
    {
        self::$directory->write('ends.php', '<?php require ' . var_export(__DIR__ . '/../src/autoload.php', true) . ";
            \$client = new Pogod\\Client();
            \$client->together(function () use (\$client) {
                \$client->push('$this->queue', 'once');
                $end;
            });");

        self::$directory->run('pogod php ends.php; ' . PlainPhp::command() . ' ends.php; true');

        $this->assertSame(['once', 'once'], $this->payloads());
    }

    public function testOverHttpTheAnswersAreTheSame(): void
    {
        $calls = fn (string $queue): array => [
            ['pushEach', []],
            ['pushEach', [
                ['queue' => $queue, 'payload' => "a\0<é>\u{2028}", 'options' => ['unique_key' => 'k', 'delay' => null]],
                ['queue' => $queue, 'payload' => 'again', 'options' => ['unique_key' => 'k']],
                ['queue' => 'small', 'payload' => str_repeat('x', 101), 'options' => []],
                ['queue' => 'a/b', 'payload' => ''],
                ['queue' => $queue, 'payload' => '', 'options' => ['priority' => 10]],
            ]],
            ['pushEach', array_fill(0, 1001, ['queue' => $queue, 'payload' => ''])],
            ['outbox', 'check', ['pushes' => [['queue' => 'a b', 'payload' => '']]]],
            ['outbox', 'look', ['outbox' => $queue]],
        ];
        $masked = fn (array $answers): string => preg_replace('/\d{13}-\d+/', 'ID', json_encode($answers));

        $native = Support\Calls::make(new Client(), $calls($this->queue));
        $remote = PlainPhp::call($calls("$this->queue-remote"));

        $this->assertSame($masked($native), $masked($remote));
        $this->assertSame([1, 1, 3, 6, 5], array_column($remote[1]['results'], 'code'));
        $this->assertSame($this->payloads(), $this->payloads("$this->queue-remote"));
    }

    public function testAJobMayHoldAClient(): void
    {
        $client = unserialize(serialize(new Client(token: 'unused')));
        $client->push($this->queue, 'a');

        $this->assertSame([['a'], null], [$this->payloads(), $client->lastError()]);
    }
}
