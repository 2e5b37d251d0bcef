<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use ArrayObject;
use Illuminate\Cache\CacheManager;
use Illuminate\Cache\Events\KeyWritten;
use Illuminate\Cache\RateLimiter;
use Illuminate\Cache\Repository;
use Illuminate\Support\Facades\Cache;
use Illuminate\Support\Facades\Event;
use InvalidArgumentException;
use Pogod\Laravel\Cache\PogodLock;
use Pogod\Laravel\PogodException;
use Pogod\Laravel\Tests\Support\CacheTestCase;
use Pogod\Laravel\Tests\Support\Workers;

/** The values of both cache stores, beside Laravel's own stores. */
final class CacheValuesTest extends CacheTestCase
{
    /** The node writes a few entries of its own meanwhile. */
    public function testManyValuesShareACommit(): void
    {
        $this->serveWith('pogod');
        $values = array_map(fn (int $n): array => ["\xff$n"], range(0, 2099));
        $values += array_fill_keys(['a', 'b', 'c', 'd', 'e'], str_repeat("\0", 900_000));

        $before = $this->entries();
        $this->assertTrue(Cache::putMany($values, 600));
        $this->assertLessThan(30, $this->entries() - $before);

        Cache::forever('illuminate:queue:restart', 'mark');
        $wanted = ['missing' => null, 'illuminate:queue:restart' => 'mark'] + $values;
        $this->assertTrue($wanted === Cache::many(array_keys($wanted)));
        $this->assertEqualsWithDelta(500, json_decode(Workers::client()->kvGet('shop/e'))->expires_in, 100);

        $this->thrownBy(fn () => Cache::putMany(['new' => 1, 'huge' => str_repeat('x', 1 << 20)], 600));
        $this->thrownBy(fn () => Cache::putMany(['new' => 1, 'alone in its call' => str_repeat('x', 2 << 20)], 600));
        $this->assertSame([['new' => null], []], [Cache::many(['new']), Cache::many([])]);
    }

    public function testSameResultsAsAnArray(): void
    {
        $this->serveWith('pogod');
        config(['cache.stores.pogod-locks.store' => 'array']);
        $expected = $this->play(Cache::store('array'));
        $asText = fn (array $all) => array_map(fn ($one) => is_numeric($one) ? (float) $one : $one, $all);

        $this->assertSame($expected, $this->play(Cache::store('pogod-locks')));
        $this->assertSame($asText($expected), $asText($this->play(Cache::store('pogod'))));

        Cache::forever('float', 0.1 + 0.2); // phpredis would round it
        $this->assertSame(0.1 + 0.2, (float) Cache::get('float'));
    }

    public function testSameResultsAsRedis(): void
    {
        if (!extension_loaded('redis')) {
            $this->markTestSkipped('It needs php-redis.');
        }
        $this->serveWith('pogod');
        $this->project->start('"$DATABASES/usr/bin/redis-server" --port 0 --save "" --unixsocket storage/redis.sock');
        $this->project->await('Redis listens', fn () => rescue(fn () => app('redis')->ping(), report: false));
        config(['cache.stores.redis' => ['driver' => 'redis'], 'cache.stores.pogod-locks.store' => 'redis']);
        $expected = $this->play(Cache::store('redis'));

        $this->assertSame($expected, $this->play(Cache::store('pogod')));
        $this->assertSame($expected, $this->play(Cache::store('pogod-locks')));
    }

    public function testTimesToLive(): void
    {
        $this->serveWith('pogod');
        $left = fn (string $key) => json_decode(pogo_kv_get("shop/$key"))->expires_in;

        Cache::put('counter', 1, 7200);
        Cache::increment('counter');
        $this->assertEqualsWithDelta(7200, $left('counter'), 600);
        $this->assertTrue(Cache::getStore()->touch('counter', 3600));
        $this->assertEqualsWithDelta(3600, $left('counter'), 600);
        $this->assertFalse(Cache::getStore()->touch('missing', 3600));
        Cache::forever('counter', 1);
        $this->assertNull($left('counter'));
        Cache::put('century', 1, now()->addCentury());
        $this->assertEqualsWithDelta(10 * 365 * 86400, $left('century'), 600);

        Cache::put('brief', 1, 1);
        $this->project->await('the value has expired', fn () => Cache::missing('brief'));
    }

    public function testOnlyAllowedClassesAreUnserialized(): void
    {
        $this->serveWith('pogod');
        config(['cache.serializable_classes' => [ArrayObject::class]]);
        Cache::store('pogod')->forever('objects', [new ArrayObject(), (object) []]);

        $classes = array_map(get_class(...), Cache::resolve('pogod')->get('objects'));
        $this->assertSame([ArrayObject::class, '__PHP_Incomplete_Class'], $classes);
    }

    public function testFlushSparesOtherPrefixes(): void
    {
        $this->serveWith('pogod');
        $stores = array_map(function (string $prefix) {
            config(['cache.prefix' => $prefix]);

            return tap(Cache::resolve('pogod'))->forever('key', "of $prefix");
        }, ['', 'a', 'a1', 'a/b', str_repeat("\xff", 2000)]);
        pogo_kv_set('key', 'not of Laravel');

        foreach ($stores as $store) {
            $this->assertSame("of {$store->getPrefix()}", $store->get('key'));
            $store->flush();
            $this->assertNull($store->get('key'));
        }
        $this->assertTrue(json_decode(pogo_kv_get('key'))->ok);
    }

    public function testFailuresAreThrown(): void
    {
        $this->serveWith('pogod');
        Cache::forever('word', 'one');

        $e = $this->thrownBy(fn () => Cache::forever('word', str_repeat('x', 1 << 20)));
        $this->assertSame(PogodException::TOO_LARGE, $e->getCode());
        $this->assertStringStartsWith('pogod could not store [shop/word]: too long', $e->getMessage());
        $this->assertStringContainsString('integer', $this->thrownBy(fn () => Cache::increment('word'))->getMessage());
        $this->assertSame('one', Cache::get('word'));

        $this->server->kill();
        $calls = [fn () => Cache::get('a'), fn () => Cache::add('a', 1, 9), fn () => Cache::lock('a')->get()];
        foreach ($calls as $call) {
            $this->assertInstanceOf(PogodException::class, $this->thrownBy($call));
        }
    }

    public function testNamedStoreKeepsItsValuesAndNeedsNoNode(): void
    {
        $this->install('pogod-locks');
        $this->project->boot();
        $written = [];
        Event::listen(function (KeyWritten $event) use (&$written) {
            $written[] = $event->key;
        });

        Cache::store('file')->forever('old', 1);
        Cache::forever('new', 2);
        $this->assertSame([1, 2], [Cache::get('old'), Cache::store('file')->get('new')]);
        $this->assertSame(['old', 'new'], $written);
        $this->assertFalse(Cache::supportsTags());
        $this->assertSame(storage_path('cache'), Cache::getDirectory());
        if (method_exists(Repository::class, 'getName')) {
            $this->assertSame('pogod-locks', Cache::getName());
        }

        $this->project->run('pogod php artisan cache:clear');
        $this->assertNull(Cache::get('old'));

        config(['cache.stores.pogod-locks.store' => 'array']);
        $this->assertInstanceOf(PogodLock::class, Cache::resolve('pogod-locks')->tags('tag')->lock('name'));
    }

    public function testNamedStoreFollowsASwitchOfTenants(): void
    {
        $this->install('pogod-locks');
        $this->project->boot();
        Cache::store('file')->forever('key', 'central');
        $this->assertSame('central', Cache::get('key'));

        config(['cache.stores.file.path' => storage_path('tenant')]);
        Cache::forgetDriver();
        $this->assertNull(Cache::get('key'));
    }

    public function testManagersOfOtherPackagesKnowTheStores(): void
    {
        $this->install('pogod-locks');
        $this->project->boot();
        Cache::forever('key', 'central');

        app()->bind('globalCache', fn ($app) => new CacheManager($app));
        app()->extend('cache', fn () => new CacheManager(app()));
        $this->assertSame(['central', 'central'], [app('cache')->get('key'), app('globalCache')->get('key')]);

        Cache::swap($other = new ArrayObject());
        $this->assertSame($other, app('cache'));
    }

    public function testMistakesInTheNameAreExplained(): void
    {
        $this->install('file');
        $this->project->boot();
        config([
            'cache.stores.second' => ['driver' => 'pogod-locks', 'store' => 'pogod-locks'],
            'cache.stores.either' => ['driver' => 'failover', 'stores' => ['file', 'pogod-locks']],
        ]);

        $mistakes = [
            [null, 'names no other store'],
            ['pogod-locks', 'names no other store'],
            ['typo', 'keeps its values in [typo], which is not defined'],
            ['second', 'keeps its values in a circle: pogod-locks, second, pogod-locks'],
            ['either', 'keeps its values in a circle: pogod-locks, either, pogod-locks'],
        ];
        foreach ($mistakes as [$name, $message]) {
            config(['cache.stores.pogod-locks.store' => $name]);
            $e = $this->thrownBy(fn () => Cache::store('pogod-locks'));
            $this->assertInstanceOf(InvalidArgumentException::class, $e);
            $this->assertStringStartsWith("Cache store [pogod-locks] $message", $e->getMessage());
        }

        // None of this concerns an application that has not chosen the store.
        $this->assertSame(RateLimiter::class, app(RateLimiter::class)::class);
    }

    /** @return array<string, mixed> what the store has answered */
    private function play(Repository $cache): array
    {
        $long = str_repeat('é', 1000);
        $values = [
            'text', '', "nul\0", "\xff\xfe", 'base64:AA==', 's:1:"a";', '007', 42, -1.5, 1.0, INF, true, false,
            null, ['nested' => ["\x80", 1]], new ArrayObject([1]),
        ];
        $keys = ['', 7, "\xff", "\xfe", "{$long}a", "{$long}b", "new\nline"];

        $said = [];
        foreach ($values as $i => $value) {
            $said["put $i"] = $cache->put("value $i", $value, 600);
            $got = $cache->get("value $i", 'default');
            $said["get $i"] = is_object($got) ? serialize($got) : $got;
        }
        foreach ($keys as $i => $key) {
            $said["add key $i"] = $cache->add($key, "of key $i", 600);
            $said["get key $i"] = $cache->get($key);
        }

        return $said + [
            'add again' => $cache->add('value 0', 'other', 600),
            'increment nothing' => $cache->increment('counter'),
            'increment' => $cache->increment('value 7', 8),
            'decrement' => $cache->decrement('counter', 3),
            'count' => $cache->get('counter'),
            'put many' => $cache->putMany(['a' => 'A', 'job-exceptions:b' => 'B'], 600),
            'many' => $cache->many(['job-exceptions:b', 'missing', 'a']),
            'forget' => $cache->forget('job-exceptions:b'),
            'forget again' => $cache->forget('job-exceptions:b'),
            'forever' => $cache->forever('a', 'for ever'),
            'pull' => [$cache->pull('a'), $cache->has('a')],
            'tag' => [$cache->tags('x', 'y')->put('a', 'both', 600), $cache->tags('z')->forever('a', 'z')],
            'tagged' => [$cache->tags('x', 'y')->get('a'), $cache->get('a')],
            'flush a tag' => $cache->tags('x')->flush(),
            'tagged after that' => [$cache->tags('x', 'y')->get('a'), $cache->tags('z')->get('a')],
            'flush' => [$cache->flush(), $cache->get('value 0')],
        ];
    }
}
