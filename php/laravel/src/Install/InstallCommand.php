<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Illuminate\Console\Command;
use Illuminate\Support\Facades\File;
use Illuminate\Support\Str;
use InvalidArgumentException;

final class InstallCommand extends Command
{
    protected $signature = 'pogod:install
        {--horizon : Make the workers from config/horizon.php}
        {--horizon-env=production : The environment of that file to take}
        {--reverb : Take over the applications of Reverb}
        {--force : Replace files that are there}';

    protected $description = 'Set this application up for pogod';

    public function handle(): int
    {
        if ($this->laravel->configurationIsCached()) {
            $this->components->error('The cached configuration hides what .env says. Run config:clear first.');

            return self::FAILURE;
        }

        $plan = new Plan();
        try {
            $this->planQueue($plan);
            $this->planBroadcasting($plan);
            $files = $this->filesOf($plan);
        } catch (InvalidArgumentException $e) {
            $this->components->error("{$e->getMessage()} Nothing was changed.");

            return self::FAILURE;
        }

        foreach ($files as $name => $content) {
            File::replace(base_path($name), $content, isset($plan->secrets[$name]) ? 0o640 : 0o644);
            $this->components->twoColumnDetail($name, 'written');
        }
        $this->updateEnv($plan->env);
        $this->ignore('/.pogod', '/storage/*.key');

        $this->components->info('Left to do:');
        $this->components->bulletList([
            ...$plan->todo,
            'Take schedule:run out of the crontab, or tasks run twice.',
            'In deployments, replace queue:restart and horizon:terminate by `pogod php reload`.',
            'Start it all with `pogod serve`, and run commands as `pogod php artisan`.',
        ]);

        return self::SUCCESS;
    }

    private function planQueue(Plan $plan): void
    {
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
        if (in_array('redis', [config('cache.default'), config('session.driver')], true)) {
            $plan->todo[] = 'Move the cache and the sessions elsewhere before Redis goes: pogod has neither.';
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

    /** @return array<string, string> contents by name */
    private function filesOf(Plan $plan): array
    {
        $files = [
            'pogod.toml' => $plan->toml,
            'queue-worker.php' => Plan::stub('queue-worker.php'),
            'scheduler-worker.php' => Plan::stub('scheduler-worker.php'),
        ] + $plan->secrets;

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

    private function updateEnv(array $values): void
    {
        $path = $this->laravel->environmentFilePath();
        $text = $this->linesOf($path);

        foreach ($values as $name => $value) {
            $text = preg_replace("/^$name=[^\r\n]*/m", "$name=$value", $text, count: $replaced);
            $text .= $replaced ? '' : "$name=$value\n";
            $this->components->twoColumnDetail(basename($path) . ": $name", 'set');
        }

        File::put($path, $text);
    }

    private function ignore(string ...$patterns): void
    {
        $path = base_path('.gitignore');
        $text = $this->linesOf($path);

        foreach (array_diff($patterns, preg_split('/\R/', $text)) as $pattern) {
            $text .= "$pattern\n";
        }

        File::put($path, $text);
    }

    /** The text of a file that may be missing, ready for another line. */
    private function linesOf(string $path): string
    {
        return File::exists($path) ? Str::finish(File::get($path), "\n") : '';
    }
}
