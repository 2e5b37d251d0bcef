<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use Illuminate\Cache\Repository;
use Illuminate\Contracts\Cache\LockTimeoutException;
use Illuminate\Support\Carbon;
use Illuminate\Support\Facades\Cache;
use Illuminate\Support\Sleep;
use PHPUnit\Framework\Attributes\DataProvider;
use Pogod\Laravel\Tests\Support\CacheTestCase;
use Pogod\Tests\Support\PlainPhp;
use RuntimeException;

final class CacheLocksTest extends CacheTestCase
{
    public function testSameResultsAsLaravelsLocks(): void
    {
        $this->serveWith('pogod');
        $names = [['name', null], ['', 'owner'], ["\xff", "\xfe"], [str_repeat('n', 5000), str_repeat('o', 5000)]];

        foreach ($names as [$name, $owner]) {
            $expected = $this->play(Cache::store('array'), $name, $owner);
            $this->assertSame($expected, $this->play(Cache::store('pogod'), $name, $owner));
            $this->assertSame($expected, $this->play(Cache::store('pogod-locks'), $name, $owner));
        }
    }

    public function testRefreshAndExpiry(): void
    {
        $this->serveWith('pogod-locks');
        $left = fn () => json_decode(pogo_lock_get('shop/name'))->lock->expires_in;
        $lock = tap(Cache::lock('name', 7200))->get();

        $this->assertFalse(Cache::lock('name')->refresh(1));
        $this->assertTrue($lock->refresh(0));
        $this->assertNull($left());
        $this->assertTrue($lock->refresh());
        $this->assertEqualsWithDelta(7200, $left(), 600);
        $this->assertSame([true, false], [$lock->isOwnedBy($lock->owner()), $lock->isOwnedBy('')]);

        $lock->refresh(0.05);
        $this->assertTrue(Cache::lock('name')->block(180));
        $this->assertFalse($lock->release());
    }

    public function testWaiterWithoutTheExtensionIsWokenByTheNode(): void
    {
        $this->serveWith('pogod');
        $this->artisan('config:cache');
        $lock = tap(Cache::lock('name'))->get();
        Cache::forever('message', "\xff");

        $this->project->start($this->script('
            Cache::lock("name")->betweenBlockedAttemptsSleepFor(3_600_000)->block(7200, function () {
                App\Ledger::add("waiter", bin2hex(Cache::get("message")) . " " . Cache::increment("count"));
            });'));
        $this->project->await('it waits in the node', fn () => $this->figures()['waiters'] === 1);
        $this->assertSame([], Ledger::of('waiter'));

        $lock->release();
        $this->assertSame(['ff 1'], $this->project->await('it has the lock', fn () => Ledger::of('waiter')));
        $this->project->await('it has released the lock', fn () => !$lock->isLocked());
    }

    public function testBlockEndsInTestsThatFakeTime(): void
    {
        $this->serveWith('pogod');
        $held = tap(Cache::lock('name'))->get();
        $lock = Cache::lock('name')->betweenBlockedAttemptsSleepFor(3_600_000);

        Carbon::setTestNow(now());
        $this->assertInstanceOf(LockTimeoutException::class, $this->thrownBy(fn () => $lock->block(0.05)));

        Sleep::fake();
        $this->assertInstanceOf(LockTimeoutException::class, $this->thrownBy(fn () => $lock->block(3 * 3600)));
        Sleep::assertSleptTimes(2);

        Sleep::whenFakingSleep(fn () => $held->release());
        $this->assertSame('done', $lock->block(3 * 3600, fn () => 'done'));
    }

    #[DataProvider('stores')]
    public function testCacheClearFreesNoLock(string $store): void
    {
        $this->serveWith($store);
        $lock = tap(Cache::lock('name'))->get();
        Cache::forever('name', 'value');
        pogo_lock_acquire('shop2/name', 'another application');

        $this->artisan('cache:clear');
        $this->assertSame([null, true], [Cache::get('name'), $lock->isLocked()]);

        method_exists(Repository::class, 'flushLocks') ? $this->artisan('cache:clear --locks') : Cache::flushLocks();
        $this->assertSame([false, true], [$lock->isLocked(), json_decode(pogo_lock_get('shop2/name'))->ok]);
    }

    public function testLockWhoseAnswerIsLostIsReleased(): void
    {
        $this->serveWith('pogod-locks');
        $this->project->start(PlainPhp::command() . ' ' . __DIR__ . '/client/proxy.php .pogod/pogod.sock');
        $port = $this->project->await('the proxy listens', fn () => $this->project->read('proxy.port'));
        $run = fn (string $code) => $this->project->run($this->script($code), [
            'POGOD_URL' => "http://127.0.0.1:$port/dropped",
        ]);

        $this->assertStringEndsWith('the outcome is unknown', $run('Cache::lock("name")->get();'));
        $this->assertSame([1, 0], [$this->figures()['totals']['acquired'], $this->figures()['locks']['keys']]);

        // What the owner had before the call, it keeps.
        Cache::lock('name', 0, 'owner')->get();
        $this->assertStringEndsWith('the outcome is unknown', $run('Cache::restoreLock("name", "owner")->get();'));
        $this->assertStringEndsWith('the outcome is unknown', $run('Cache::lock("name", 9, "owner")->get();'));
        $this->assertTrue(Cache::lock('name')->isLocked());
    }

    /** @return array<string, mixed> what the locks have answered */
    private function play(Repository $cache, string $name, ?string $owner): array
    {
        $first = $cache->lock($name, 600, $owner);
        $other = $cache->lock($name, 600, "{$owner}2");
        $restored = $cache->restoreLock($name, $first->owner());
        $neighbour = $cache->lock("{$name}2");

        return [
            'get' => [$first->get(), $first->get(), $other->get(), $other->get(fn () => 'ran')],
            'another name' => $neighbour->get(fn () => 'ran'),
            'owned' => array_map(fn ($lock) => $lock->isOwnedByCurrentProcess(), [$first, $other, $restored]),
            'owner' => $owner === null || $first->owner() === $owner,
            'time-out' => $this->thrownBy(fn () => $other->betweenBlockedAttemptsSleepFor(1)->block(0))::class,
            'release' => [$other->release(), $restored->release(), $first->release()],
            'block' => $first->block(1, fn () => $other->get()),
            'throw' => $this->thrownBy(fn () => $first->block(1, fn () => throw new RuntimeException()))::class,
            'force' => [$first->block(1), $other->forceRelease(), $other->get(), $other->release()],
        ];
    }
}
