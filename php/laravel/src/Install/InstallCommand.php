<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Illuminate\Console\Command;
use Illuminate\Support\Facades\File;
use Illuminate\Support\Facades\Gate;
use Illuminate\Support\Str;
use InvalidArgumentException;
use Pogod\Laravel\Dashboard\Routes;
use Pogod\Laravel\Dashboard\Visitor;
use Pogod\Laravel\Outbox\Outboxes;
use Pogod\Laravel\Queue\Connector;
use Pogod\Laravel\SqliteTransactions;

final class InstallCommand extends Command
{
    protected $signature = 'pogod:install
        {--horizon : Make the workers from config/horizon.php}
        {--horizon-env=production : The environment of that file to take}
        {--reverb : Take over the applications of Reverb}
        {--octane : Serve the pages with the worker of Octane}
        {--cache= : What pogod takes over of the cache: locks, all, or keep for nothing}
        {--outbox= : Keep the jobs of a transaction in that transaction: of this connection, or of the default one}
        {--force : Replace files that are there}';

    protected $description = 'Set this application up for pogod';

    public function handle(): int
    {
        if ($this->laravel->configurationIsCached()) {
            $this->components->error('The cached configuration hides what .env says. Run config:clear first.');

            return self::FAILURE;
        }

        return $this->asksOnlyForParts() ? $this->installParts() : $this->installAll();
    }

    private function installAll(): int
    {
        $plan = new Plan();
        try {
            $this->planQueue($plan);
            $this->planCache($plan);
            $this->planBroadcasting($plan);
            $this->planPages($plan);
            $this->planScripts($plan);
            $this->planSqlite($plan);
            $this->planDashboard($plan);
            $this->planOutbox($plan);
            $files = $this->filesOf($plan);
            $env = $this->envOf($plan);
            $ignored = $this->ignoring('/.pogod', '/storage/*.key');
        } catch (InvalidArgumentException $e) {
            return $this->refuse($e);
        }

        foreach ($files as $name => $content) {
            File::replace(base_path($name), $content, isset($plan->secrets[$name]) ? 0o640 : 0o644);
            $this->components->twoColumnDetail($name, 'written');
        }
        $this->write($plan->migrations);
        $env->save();
        $ignored->save();

        array_push(
            $plan->todo,
            'Take schedule:run out of the crontab, or tasks run twice.',
            'In deployments, replace queue:restart and horizon:terminate by `pogod php reload`.',
            'Start it all with `pogod serve`.',
        );
        $this->tell($plan);

        return self::SUCCESS;
    }

    /** Replaces no file, and only adds to pogod.toml: by now that has the application's own settings. */
    private function installParts(): int
    {
        $plan = new Plan();
        $plan->toml = File::exists(base_path('pogod.toml')) ? File::get(base_path('pogod.toml')) : '';
        try {
            if ($this->option('cache') !== null) {
                $this->planCache($plan);
            }
            if ($this->asksForOutbox()) {
                $this->planOutbox($plan);
            }
            $files = $this->additionsOf($plan);
            $env = $this->envOf($plan);
        } catch (InvalidArgumentException $e) {
            return $this->refuse($e);
        }

        if ($plan->env === [] && $files === []) {
            $plan->notes[] = $this->asksForOutbox()
                ? 'The outbox is set up already. Nothing was changed.'
                : 'The cache store stays ' . config('cache.default') . '. Nothing was changed.';
        } else {
            $this->write($files);
            $env->save();
            $plan->todo[] = 'Run `pogod ' . ($this->asksForOutbox() ? 'config' : 'php') . ' reload` on each node.';
        }
        $this->tell($plan);

        return self::SUCCESS;
    }

    private function asksOnlyForParts(): bool
    {
        $others = array_filter(array_map($this->option(...), ['horizon', 'reverb', 'octane', 'force']));

        return ($this->option('cache') !== null || $this->asksForOutbox()) && $others === [] && $this->wasInstalled();
    }

    /** The option may have no value. */
    private function asksForOutbox(): bool
    {
        return $this->input->hasParameterOption('--outbox', onlyParams: true) && $this->option('outbox') !== false;
    }

    /** @param array<string, string> $files contents by path; a file that is there keeps its owner and its mode */
    private function write(array $files): void
    {
        foreach ($files as $path => $content) {
            File::ensureDirectoryExists(dirname($path));
            File::put($path, $content);
            $this->components->twoColumnDetail(Str::after($path, base_path() . '/'), 'written');
        }
    }

    /** Either sign may be missing: .env is not in version control, and queue:work needs no script. */
    private function wasInstalled(): bool
    {
        $isOurs = fn (string $path): bool => File::exists($path) && str_contains(File::get($path), 'Pogod\\Laravel');

        return Connector::drives(config('queue.default'))
            || $isOurs(base_path('queue-worker.php'))
            || $isOurs(base_path('scheduler-worker.php'));
    }

    private function refuse(InvalidArgumentException $e): int
    {
        $this->components->error("{$e->getMessage()} Nothing was changed.");

        return self::FAILURE;
    }

    private function tell(Plan $plan): void
    {
        foreach (array_keys($plan->env) as $name) {
            $this->components->twoColumnDetail($this->laravel->environmentFile() . ": $name", 'set');
        }

        foreach ($plan->notes as $note) {
            $this->components->info($note);
        }
        if ($plan->todo !== []) {
            $this->components->info('Left to do:');
            $this->components->bulletList($plan->todo);
        }
    }

    private function planScripts(Plan $plan): void
    {
        $others = array_diff(array_map(basename(...), File::glob(public_path('*.php')) ?: []), ['index.php']);
        if ($others !== []) {
            $plan->todo[] = 'Of public/, only index.php runs. Add to [web] scripts what visitors need of: '
                . implode(', ', $others) . '.';
        }
    }

    private function planQueue(Plan $plan): void
    {
        $plan->env['QUEUE_CONNECTION'] = 'pogod';
        if ($this->option('horizon')) {
            Horizon::takeOver($plan, $this->option('horizon-env'));
        } else {
            $plan->addWorker('default', ['default'], ['processes' => 4, 'env' => ['QUEUE_TRIES' => '1']]);
        }
        $plan->todo[] = 'See that a [[worker]] in pogod.toml names each queue that you use, "default" too.';

        $before = config('queue.default');
        if (!in_array($before, ['pogod', 'sync'], true)) {
            $plan->todo[] = "Keep a worker for the connection $before until it is empty, delayed jobs included.";
        }
        if (config("queue.connections.$before.after_commit") && !config('queue.connections.pogod.after_commit')) {
            $plan->todo[] = "Add 'pogod' => ['after_commit' => true] to the connections in config/queue.php.";
        }
    }

    private function planCache(Plan $plan): void
    {
        match (true) {
            $this->option('cache') !== null => CacheStore::choose($plan, $this->option('cache')),
            $this->wasInstalled() => CacheStore::leave($plan),
            default => CacheStore::offer($plan),
        };
    }

    private function planOutbox(Plan $plan): void
    {
        $default = (string) config('database.default');
        $question = "Add an outbox to $default, so that a job exists exactly when its transaction has committed?";

        if ($this->asksForOutbox()) {
            $names = is_string($this->option('outbox')) ? Outboxes::namesIn($this->option('outbox')) : [];
            Outbox::add($plan, $names ?: Outboxes::namesIn(config(Outboxes::SETTING)) ?: [$default]);
        } elseif (Outboxes::areConfigured()) {
            Outbox::add($plan, []);
        } elseif (Outbox::isPossible()) {
            $this->agrees($question)
                ? Outbox::add($plan, [$default])
                : $plan->notes[] = 'To commit jobs with your transactions, run pogod:install --outbox.';
        }
    }

    private function planBroadcasting(Plan $plan): void
    {
        $before = config('broadcasting.default');

        if ($this->option('reverb')) {
            Reverb::takeOver($plan);
        } elseif (in_array($before, [null, 'null', 'log', 'pogod'], true)) {
            $app = config('broadcasting.connections.pogod');
            $plan->addWebSocketApp(
                $app['app_id'] ?: $plan->env['REVERB_APP_ID'] = 'laravel',
                $app['key'] ?: $plan->env['REVERB_APP_KEY'] = Str::random(20),
                $app['secret'] ?: $plan->env['REVERB_APP_SECRET'] = Str::random(40),
            );
        } else {
            $plan->todo[] = "Broadcasting stays with $before. To take over Reverb, add --reverb --force.";

            return;
        }

        // Laravel 11 renamed the variable, but an upgraded application may have kept its file.
        $file = config_path('broadcasting.php');
        $oldName = File::exists($file) && str_contains(File::get($file), 'BROADCAST_DRIVER');
        $plan->env[$oldName ? 'BROADCAST_DRIVER' : 'BROADCAST_CONNECTION'] = 'pogod';
        $plan->todo[] = "Give Echo the host and port of pogod's pages, and build the assets again.";
    }

    private function planPages(Plan $plan): void
    {
        if ($this->option('octane')) {
            Octane::takeOver($plan);
        } elseif (Octane::isInstalled()) {
            if (Octane::isChosen() || $this->agrees('Octane is installed. Serve the pages with its worker?')) {
                Octane::takeOver($plan);
            } else {
                $plan->todo[] = 'Each page boots the application anew. To use Octane, add --octane --force.';
            }
        }
    }

    /** Without a terminal the answer is no: Symfony would wait for it on any open input. */
    private function agrees(string $question): bool
    {
        return defined('STDIN') && stream_isatty(STDIN) && stream_isatty(STDOUT) && $this->confirm($question);
    }

    private function planSqlite(Plan $plan): void
    {
        $used = [
            config('database.default'),
            config('queue.batching.database'),
            config('cache.stores.' . CacheStore::former() . '.connection'),
        ];

        if (array_intersect(SqliteTransactions::deferred(), $used)) {
            $plan->env[SqliteTransactions::VARIABLE] = SqliteTransactions::MODE;
            $plan->notes[] = SqliteTransactions::VARIABLE . " lets SQLite's transactions wait for each other. "
                . 'Without it, workers fail with "database is locked". Set it on your servers too.';
        }
    }

    private function planDashboard(Plan $plan): void
    {
        $config = config('services.pogod.dashboard');
        if (!$config['enabled']) {
            return;
        }

        $plan->notes[] = "The dashboard is at {$config['domain']}/" . Routes::path() . ' of this application.';
        if (Visitor::hasGate()) {
            return;
        }

        $plan->todo[] = Gate::has('viewHorizon')
            ? 'The gate viewHorizon does not open the dashboard. To let the same people in, add to AppServiceProvider: '
                . "Gate::define('operatePogod', fn (\$user) => Gate::forUser(\$user)->allows('viewHorizon'));"
                . ' Move viewHorizon there before you remove Horizon.'
            : 'Outside the environment local the dashboard is closed. Open it in AppServiceProvider, with viewPogod to '
                . "look, or: Gate::define('operatePogod', fn (\$user) => \$user->email === 'you@example.com');";
    }

    /** @return array<string, string> contents by name */
    private function filesOf(Plan $plan): array
    {
        $files = [
            'pogod.toml' => $plan->toml,
            'queue-worker.php' => Plan::stub('queue-worker.php'),
            'scheduler-worker.php' => Plan::stub('scheduler-worker.php'),
        ] + $plan->secrets;
        foreach ($plan->scripts as $name) {
            $files[$name] = Plan::stub($name);
        }

        foreach ($files as $name => $content) {
            $path = base_path($name);
            if (File::exists($path) && File::get($path) !== $content && !$this->option('force')) {
                throw new InvalidArgumentException(
                    "There is another $name already, which --force would replace. To keep your settings, "
                    . 'rename it, and copy them into the new one afterwards.',
                );
            }
        }

        return $files;
    }

    /** @return array<string, string> contents by path */
    private function additionsOf(Plan $plan): array
    {
        $files = $plan->migrations;
        foreach ($plan->scripts as $name) {
            $files += File::exists(base_path($name)) ? [] : [base_path($name) => Plan::stub($name)];
        }

        $toml = base_path('pogod.toml');
        if (File::exists($toml) && File::get($toml) !== $plan->toml) {
            throw_unless(File::isWritable($toml), InvalidArgumentException::class, 'You may not write to pogod.toml.');
            $files[$toml] = $plan->toml;
        }

        return $files;
    }

    private function envOf(Plan $plan): Lines
    {
        $env = new Lines($this->laravel->environmentFilePath());
        foreach ($plan->env as $name => $value) {
            $env->set($name, $value);
        }

        return $env;
    }

    private function ignoring(string ...$patterns): Lines
    {
        $ignored = new Lines(base_path('.gitignore'));
        foreach ($patterns as $pattern) {
            $ignored->add($pattern);
        }

        return $ignored;
    }
}
