<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use Closure;
use Illuminate\Cache\RateLimiter as Limiter;
use Illuminate\Cache\RateLimiting\Limit;
use Illuminate\Http\Exceptions\ThrottleRequestsException;
use Illuminate\Http\Request;
use Illuminate\Http\Response;
use Illuminate\Queue\Middleware\RateLimited;
use Illuminate\Queue\Middleware\ThrottlesExceptions;
use Illuminate\Routing\Middleware\ThrottleRequests;
use Illuminate\Support\Facades\Cache;
use Illuminate\Support\Facades\RateLimiter;
use PHPUnit\Framework\Attributes\DataProvider;
use PHPUnit\Framework\Attributes\Group;
use Pogod\Laravel\Tests\Support\CacheTestCase;
use Pogod\Laravel\Tests\Support\Workers;
use RuntimeException;

/** Job middleware count in pogod, and requests where they did. */
#[Group(Workers::ANY)]
final class CacheLimiterTest extends CacheTestCase
{
    public function testAMockOfTheCacheKeepsLaravelsLimiter(): void
    {
        $this->install('pogod');
        $this->project->boot();
        app()->forgetInstance(Limiter::class);
        Cache::swap(new class (Cache::store('array')) {
            public function __construct(private readonly object $store)
            {
            }

            public function driver(): object
            {
                return $this->store;
            }
        });

        $this->assertSame(1, app(Limiter::class)->hit('key'));
    }

    public static function placesForRequests(): array
    {
        return [
            'the named store' => ['pogod-locks', null, 'file'],
            'the former store' => ['pogod', null, 'file'],
            'cache.limiter beside the named store' => ['pogod-locks', 'array', 'array'],
            'cache.limiter beside the former store' => ['pogod', 'array', 'array'],
        ];
    }

    /** There is no node, so each call of pogod would throw. */
    #[DataProvider('placesForRequests')]
    public function testRequestsDoNotTouchPogod(string $store, ?string $limiter, string $expected): void
    {
        $this->install($store);
        $this->project->replace('config/cache.php', "'prefix'", "'limiter' => '$limiter' ?: null, 'prefix'");
        $this->project->run(Workers::php() . ' artisan config:cache');
        $this->project->write('.env', '');
        $this->project->boot();
        RateLimiter::for('api', fn () => Limit::perHour(1));
        $request = fn () => app(ThrottleRequests::class)->handle(new Request(), fn () => new Response(), 'api');

        $this->assertSame(200, $request()->status());
        $this->assertInstanceOf(ThrottleRequestsException::class, $this->thrownBy($request));
        RateLimiter::hit('login', 3600);
        $this->assertSame([1, 1], [Cache::store($expected)->get(md5('api')), Cache::store($expected)->get('login')]);

        $job = $this->thrownBy(fn () => $this->pass(new RateLimited('api')));
        $this->assertStringStartsWith('pogod could not count a hit', $job->getMessage());
    }

    #[DataProvider('stores')]
    public function testJobsCountInPogodAndARefusalCountsNothing(string $store): void
    {
        $this->serveWith($store);
        RateLimiter::for('one', fn () => Limit::perHour(2));
        RateLimiter::for('two', fn () => [Limit::perDay(9)->by('day'), Limit::perHour(1)->by('hour')]);
        $count = fn (string $key) => json_decode(Workers::client()->kvGet('shop/pogod:limit:' . md5($key)))->value;

        $this->assertSame(['ran', 'ran', 'ran'], array_map($this->pass(...), [
            new RateLimited('one'),
            unserialize(serialize(new RateLimited('one'))),
            new class ('two') extends RateLimited {
            },
        ]));
        foreach (['one', 'two', 'two'] as $name) {
            $this->assertEqualsWithDelta(3603, $this->pass(new RateLimited($name)), 600);
        }

        $this->assertSame(['2', '1', '1'], array_map($count, ['one', 'twoday', 'twohour']));
        $this->assertSame(3, $this->figures()['values']['keys']);
        $this->assertDirectoryDoesNotExist(storage_path('cache'));
    }

    public function testJobLimitsFollowTheTenantsPrefix(): void
    {
        $this->serveWith('pogod');
        RateLimiter::for('one', fn () => Limit::perHour(1));

        foreach (['a', 'b'] as $tenant) {
            Cache::getStore()->setPrefix($tenant);
            $this->assertSame('ran', $this->pass(new RateLimited('one')));
            $this->assertNotSame('ran', $this->pass(new RateLimited('one')));
        }
    }

    /** The node writes a few entries of its own meanwhile. */
    public function testHitIsOneEntryAndARefusalIsNone(): void
    {
        $this->serveWith('pogod-locks');
        RateLimiter::for('api', fn () => Limit::perDay(200));
        $entriesOfJobs = function (): int {
            $before = $this->entries();
            array_map(fn () => $this->pass(new RateLimited('api')), range(1, 200));

            return $this->entries() - $before;
        };

        $this->assertLessThan(400, $entriesOfJobs());
        $this->assertLessThan(200, $entriesOfJobs());
        $this->assertNotSame('ran', $this->pass(new RateLimited('api')));
    }

    public function testLimitsAreExactAmongProcesses(): void
    {
        $this->serveWith('pogod-locks');
        $script = $this->script('
            Illuminate\Support\Facades\RateLimiter::for("api", fn ($job) => [
                Illuminate\Cache\RateLimiting\Limit::perDay(1000)->by("all"),
                Illuminate\Cache\RateLimiting\Limit::perDay(1)->by($job->round),
            ]);
            App\Ledger::add("ready", "");
            while (count(App\Ledger::of("ready")) < 4) {
                usleep(1000);
            }
            foreach (range(1, 30) as $round) {
                $middleware = (new Illuminate\Queue\Middleware\RateLimited("api"))->dontRelease();
                $middleware->handle((object) ["round" => $round], fn () => App\Ledger::add("ran", "$round"));
            }
            App\Ledger::add("done", "");');

        array_map(fn () => $this->project->start($script), range(1, 4));
        $this->project->await('all have ended', fn () => count(Ledger::of('done')) === 4);

        $this->assertEqualsCanonicalizing(range(1, 30), Ledger::of('ran'));
        $this->assertSame('30', json_decode(Workers::client()->kvGet('shop/pogod:limit:' . md5('apiall')))->value);
    }

    public function testThrottlesExceptions(): void
    {
        $this->serveWith('pogod-locks');
        $hour = property_exists(ThrottlesExceptions::class, 'decayMinutes') ? 60 : 3600;
        $pass = fn (?Closure $work = null) => $this->pass((new ThrottlesExceptions(2, $hour))->by('key'), $work);
        $fail = fn () => $pass(fn () => throw new RuntimeException());

        $this->assertSame([0, 'ran', 0, 0], [$fail(), $pass(), $fail(), $fail()]);
        $this->assertEqualsWithDelta(3603, $pass(), 600);
        $this->assertSame(1, $this->figures()['values']['keys']);

        RateLimiter::clear('laravel_throttles_exceptions:key');
        $this->assertSame('ran', $pass());
    }

    /** Returns "ran", or the seconds for which the middleware has released the job. */
    private function pass(object $middleware, ?Closure $work = null): int|string
    {
        $job = new class {
            public int|string $outcome = 'ran';

            public function release(int $seconds): void
            {
                $this->outcome = $seconds;
            }
        };
        $middleware->handle($job, $work ?? fn () => null);

        return $job->outcome;
    }
}
