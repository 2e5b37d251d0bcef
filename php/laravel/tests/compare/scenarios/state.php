<?php

declare(strict_types=1);

namespace App\Compare;

use App\Compare\Jobs\Task;
use Closure;
use Illuminate\Auth\GenericUser;
use Illuminate\Support\Facades\Auth;
use Illuminate\Support\Facades\Context;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Log;
use Illuminate\Support\Once;

$job = fn (Closure $does) => fn () => dispatch(new Task('a', $does));

return [
    'config() stays' => new Scenario(
        $job(fn () => config(['shop.currency' => 'CHF', 'shop.new' => 1])),
        ['next job sees config: {"currency":"CHF","new":1}'],
    ),
    'the locale stays' => new Scenario(
        $job(fn () => app()->setLocale('fr')),
        ['next job sees locale: ["fr","fr"]'],
    ),
    'singletons and static properties stay' => new Scenario(
        $job(function () {
            State::$property = app('a singleton')[] = 'used';
            cache()->store('array')->put('key', 'used');
        }),
        ['next job sees static property: used', 'next job sees singleton: ["used"]', 'next job sees array cache: used'],
    ),
    'what a job sets in PHP stays' => new Scenario(
        $job(function () {
            $GLOBALS['shop'] = $_ENV['SHOP'] = $_SERVER['SHOP'] = 'set';
            putenv('SHOP=set');
            date_default_timezone_set('Asia/Tokyo');
            ini_set('precision', '5');
            chdir(storage_path());
            umask(0o027);
        }),
        ['next job sees time zone: Asia/Tokyo', 'next job sees global: set', 'next job sees directory: storage'],
    ),
    'scoped instances and the context of the log go' => new Scenario(
        function () {
            dispatch(new Task('a', function () {
                app('a scoped instance')[] = 'used';
                Log::shareContext(['shared' => 1]);
                Log::withContext(['own' => 2]);
                Log::info('first');
            }));
            dispatch(new Task('b', fn () => Log::info('second')));
        },
        ['log info: first {"shared":1,"own":2}', 'log info: second'],
    ),
    'Context goes with its job' => new Scenario(
        function () {
            Context::add('trace', 7);
            dispatch(new Task('a', function (Task $job) {
                Record::value('context', Context::all());
                Context::add('of the attempt', true);
                $job->act('throw');
            }, tries: 2));
            Context::flush();
        },
        ['context: {"trace":7}', 'context: {"trace":7}'],
        needs: Context::class,
    ),
    'once()' => new Scenario(
        function () {
            foreach (['a', 'b'] as $name) {
                dispatch(new Task($name, fn () => Record::value('calls', State::countOnce())));
            }
        },
        ['calls: 1', 'calls: *'],
        needs: Once::class,
    ),
    'the default database stays' => new Scenario(
        $job(fn () => DB::setDefaultConnection('tenant')),
        ['next job sees database: tenant'],
    ),
    'the query log' => new Scenario(
        $job(function () {
            DB::enableQueryLog();
            Order::count();
        }),
        ['next job sees query log: [true,*'],
    ),
    'a sticky connection' => new Scenario(
        $job(fn () => DB::connection('replicated')->table('orders')->insert(['name' => 'written'])),
        ['row: written'],
    ),
    'the guard stays' => new Scenario(
        $job(fn () => Auth::shouldUse('admin')),
        ['next job sees guard: admin'],
    ),
    'the user' => new Scenario(
        $job(fn () => Auth::setUser(new GenericUser(['id' => 7]))),
        ['JobProcessed a#1 deleted'],
        differs: [Difference::User],
    ),
    'a transaction is left open' => new Scenario(
        $job(function () {
            DB::beginTransaction();
            Order::create(['name' => 'not committed']);
        }),
        ['JobProcessed a#1 deleted'],
        differs: [Difference::Transaction],
    ),
    'an exception in an open transaction' => new Scenario(
        $job(function (Task $job) {
            DB::beginTransaction();
            $job->act('throw');
        }),
        ['failed() a RuntimeException(boom)', 'failed record a *'],
        differs: [Difference::Transaction],
    ),
];
