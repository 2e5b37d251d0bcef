<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use PHPUnit\Framework\Attributes\Group;
use Pogod\Symfony\Tests\Support\Project;
use Pogod\Symfony\Tests\Support\TestCase;
use Pogod\Tests\Restore;
use Pogod\Tests\Support\PlainPhp;

/** Locks, and what Symfony builds on them: rate limiters and deduplication. */
final class LockTest extends TestCase
{
    private const ATTEMPT = '$try = function (callable $call) {
        try { return $call(); } catch (Exception $e) { return (new ReflectionClass($e))->getShortName(); }
    };';

    protected function setUp(): void
    {
        $this->project = Project::installed('locks');
    }

    public function testLocksBehaveAsInADatabase(): void
    {
        $this->serve(0);
        $steps = fn (string $service) => self::ATTEMPT . '$locks = $container->get("' . $service . '");
            $locks->createLock("makes the table")->acquire();
            foreach (["report", "", "\xff\0", str_repeat("é", 600)] as $name) {
                $key = new Symfony\Component\Lock\Key($name);
                [$a, $b] = [$locks->createLockFromKey($key, 100), $locks->createLock($name, null)];
                $seen[] = [$a->isAcquired(), $a->acquire(), $a->acquire(), $a->acquire(true), $b->acquire(),
                    $b->acquireRead(), $b->release(), $try(fn () => $b->refresh(5)), $a->isAcquired(),
                    $locks->createLock("$name.")->acquire(), $a->refresh(900), round($a->getRemainingLifetime(), -2)];
                $copy = $locks->createLockFromKey(unserialize(serialize($key)));
                $seen[] = [$copy->isAcquired(), $copy->release(), $b->acquire(), $a->isAcquired(), $a->acquire(),
                    $try($a->refresh(...)), $a->release(), $b->isAcquired(), round($b->getRemainingLifetime(), -2)];
            }
            return $seen;';

        $stock = $this->project->evaluate($steps('locks.stock'));
        $this->assertSame($stock, $this->project->evaluate($steps('locks')));
        $this->assertSame($stock, $this->project->evaluate($steps('locks'), php: PlainPhp::command()));
        $this->assertSame($stock, $this->project->evaluate($steps('locks.combined')));

        $afterExpiry = $this->project->evaluate(self::ATTEMPT . '$locks = $container->get("locks");
            [$a, $b] = [$locks->createLock("brief", 0.3), $locks->createLock("brief")];
            $try($a->acquire(...));
            return [$b->acquire(true), $a->isExpired(), $a->isAcquired(), $try(fn () => $b->refresh(-1))];');
        $this->assertSame([true, true, false, 'LockAcquiringException'], $afterExpiry);
    }

    public function testExpiredKeyIsRefusedAsByADatabase(): void
    {
        $this->serve(0);
        $with = fn (string $dsn) => $this->project->evaluate(self::ATTEMPT . 'use Symfony\Component\Lock\Key;
            $store = Pogod\Symfony\Lock\StoreFactory::create(new Pogod\Client(), "' . $dsn . '");
            $wait = method_exists($store, "waitAndSave") ? $store->waitAndSave(...) : $store->save(...);
            foreach ([$store->save(...), $wait, fn (Key $key) => $store->putOffExpiration($key, 60)] as $i => $call) {
                $key = new Key("report $i");
                $i === 2 && $store->save($key);
                $key->reduceLifetime(0);
                $seen[] = [$try(fn () => $call($key)), $store->exists($key), $store->save(new Key("report $i"))];
            }
            return $seen;');

        $this->assertSame(array_fill(0, 3, ['LockExpiredException', false, null]), $with('sqlite::memory:'));
        $this->assertSame($with('sqlite::memory:'), $with('pogod://'));
    }

    public function testStorageReadsAnyStateAndNoOtherObject(): void
    {
        $this->serve(0);
        $seen = $this->project->evaluate('class Own implements Symfony\Component\RateLimiter\LimiterStateInterface {
                public function getId(): string { return "own"; }
                public function getExpirationTime(): ?int { return 600; }
            }
            class Other { public function __wakeup() { throw new Exception("it was made"); } }
            $storage = new Pogod\Symfony\RateLimiter\Storage(new Pogod\Symfony\Lock\Folder(new Pogod\Client(), "f"));
            $storage->save(new Own());
            pogo_kv_set("f/other", base64_encode(serialize(new Other())));
            pogo_kv_set("f/junk", "junk");

            return array_map(fn ($id) => get_debug_type($storage->fetch($id)), ["own", "other", "junk"]);');

        $this->assertSame(['Own', 'null', 'null'], $seen);
    }

    public function testOnlyWhatNamesPogodNeedsTheNode(): void
    {
        $with = fn (string $dsn) => $this->project->evaluate(self::ATTEMPT . 'return [
            $try(fn () => $container->get("locks")->createLock("a")->acquire()),
            $try(fn () => $container->get("stock")->create()->consume()->isAccepted()),
            $try(fn () => $container->get("fixed")->create()->consume()->isAccepted()),
        ];', ['LOCK_DSN' => $dsn, 'POGOD_SOCKET' => "{$this->project->dir}/none.sock"]);

        $this->assertSame([true, true, 'LockAcquiringException'], $with('in-memory'));
        $this->assertSame('LockAcquiringException', $with('pogod://')[0]);
        $this->assertSame('InvalidArgumentException', $with('pogod://a?b')[0]);
    }

    public function testLockIsGivenBackIfItsAnswerIsLost(): void
    {
        $this->serve(0);
        $proxy = stream_socket_server('tcp://127.0.0.1:0');
        $this->project->write('take', '$container->get("locks")->createLock("a")->acquire();');
        $process = $this->project->start(PlainPhp::command() . ' evaluate.php <take', [
            'POGOD_URL' => 'http://' . stream_socket_get_name($proxy, false),
            'POGOD_TOKEN' => 'unused',
        ]);

        // Each request takes place, and gets no answer. A proxy refuses its repeat.
        foreach (['acquire' => pogo_lock_acquire(...), 'release' => pogo_lock_release(...)] as $route => $call) {
            $connection = stream_socket_accept($proxy);
            $request = $this->readRequest($connection, "v1/locks/$route");
            $this->assertTrue(json_decode($call($request->name, $request->owner))->ok);
            fclose($connection);

            $connection = stream_socket_accept($proxy);
            $this->readRequest($connection, "v1/repeat/locks/$route");
            fwrite($connection, "HTTP/1.0 400 Bad Request\r\n\r\n");
            fclose($connection);
        }
        $this->assertSame(255, $process->wait());
    }

    #[Group('jobs')]
    public function testLimitsAndDeduplicationHoldAcrossNodes(): void
    {
        $nodes = $this->serveCluster();
        $this->project->write('hits', 'App\Ledger::note("ready");
            while (count(file("var/ledger")) < 3) { usleep(1000); }
            foreach (["fixed", "sliding", "bucket"] as $name) {
                for ($i = 0; $i < 8; $i++) {
                    $container->get($name)->create("\xff")->consume()->isAccepted() && App\Ledger::note($name);
                }
            }');
        $hit = 'env LOCK_DSN=in-memory pogod php evaluate.php <hits';
        foreach (array_map(fn ($node) => $this->project->start($hit, $node->env), $nodes) as $process) {
            $this->assertSame(0, $process->wait());
        }
        $counts = array_count_values($this->project->ledger());
        $this->assertEquals(['ready' => 3, 'fixed' => 10, 'sliding' => 10, 'bucket' => 10], $counts);
        $this->assertSame(9, $this->project->evaluate('$limiter = $container->get("bucket")->create("\xff");
            $limiter->reset();
            return $limiter->consume()->getRemainingTokens();'));

        // The workers take their hits from the transport's limiter.
        $this->project->evaluate('foreach (range(1, 6) as $i) { $bus->dispatch(new App\Task("$i")); }');
        $this->awaitJobs(6, 'completed');
        $left = 'return $container->get("fixed")->create()->consume(0)->getRemainingTokens();';
        $this->assertSame(4, $this->project->evaluate($left));

        if (Project::hasSymfony7()) {
            $send = fn (int $i) => $this->project->evaluate('$bus->dispatch(new App\Task("once ' . $i . '", ["hang"]),
                [new Symfony\Component\Messenger\Stamp\DeduplicateStamp("once")]);', $nodes[$i]->env);
            $send(0);
            $send(1);
            $this->project->write('var/mended', '');
            $this->awaitJobs(7, 'completed');
            $send(2);
            $this->awaitJobs(8, 'completed');
            $this->assertSame(['done once 0', 'done once 2'], $this->project->ledger('done once'));
        }
    }

    private function readRequest(mixed $connection, string $path): object
    {
        $this->assertStringContainsString($path, stream_get_line($connection, 8192, "\r\n\r\n"));
        for ($body = ''; !($request = json_decode($body)) && !feof($connection);) {
            $body .= fread($connection, 1);
        }

        return $request;
    }

    public function testALockOfAMessageThatARestoreHasLostDropsNoOther(): void
    {
        Project::hasSymfony7() || $this->markTestSkipped('This Symfony has no DeduplicateStamp.');
        $this->serve(0);
        $send = fn (): mixed => $this->project->evaluate('$bus->dispatch(new App\Task("once"),
            [new Symfony\Component\Messenger\Stamp\DeduplicateStamp("once")]);');

        // The backup has the lock, but not its message.
        $send();
        $this->server->run('pogod queue clear default --yes');
        Restore::losing($this->server, static fn (): null => null);
        $send();
        $send();

        $this->assertCount(1, $this->jobs('ready'));
    }
}
