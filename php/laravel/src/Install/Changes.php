<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Illuminate\Support\Facades\File;
use Illuminate\Support\Str;
use InvalidArgumentException;

/**
 * The files that a plan changes. All refusals come before the first write.
 *
 * @internal
 */
final class Changes
{
    /** @var array<string, string> contents by path */
    private array $files = [];

    public readonly Lines $env;

    /** @throws InvalidArgumentException */
    public function __construct(private readonly Plan $plan, private readonly Replacing $replacing)
    {
        $this->addToml();
        if ($plan->workToml !== null) {
            $this->addNew(WorkFile::NAME, $plan->workToml);
        }
        foreach ($plan->scripts as $name) {
            if ($replacing !== Replacing::Nothing || !File::exists(base_path($name))) {
                $this->addNew($name, Plan::stub($name));
            }
        }
        foreach ($plan->secrets as $name => $secret) {
            $this->addNew($name, $secret);
        }
        $this->files += $plan->migrations + PhpUnit::additions($plan);
        $this->addIgnored();

        $this->env = new Lines(app()->environmentFilePath());
        foreach ($plan->env as $name => $value) {
            $this->env->set($name, $value);
        }
        if ($this->env->isChanged()) {
            self::checkWritable(app()->environmentFilePath());
        }
    }

    public function areNone(): bool
    {
        return $this->files === [] && !$this->env->isChanged();
    }

    /**
     * Writes all but .env. A file that is there keeps its owner and its mode, unless it is a secret.
     *
     * @return list<string> their names
     */
    public function writeFiles(): array
    {
        $names = [];
        foreach ($this->files as $path => $content) {
            $names[] = $name = Str::after($path, base_path() . '/');
            File::ensureDirectoryExists(dirname($path));
            isset($this->plan->secrets[$name]) ? File::replace($path, $content, 0o640) : File::put($path, $content);
        }

        return $names;
    }

    private function addToml(): void
    {
        $old = $this->replacing === Replacing::Nothing ? (string) (new Installation())->toml : '';
        if ($this->plan->isRemote || $this->plan->toml === $old) {
            return;
        }

        $new = str_contains($old, "\r\n") ? preg_replace('/\r?\n/', "\r\n", $this->plan->toml) : $this->plan->toml;
        $result = Toml::of($new);
        if ($result->refusal !== null) {
            throw new InvalidArgumentException("A node would refuse the result: $result->refusal.\n"
                . "Fit these lines into pogod.toml, and run this command again:\n{$this->plan->added}");
        }
        if (!$result->isChecked) {
            $this->plan->notes[] = 'pogod.toml is unchecked, because pogod is missing here, or older than its package. '
                . 'Run `pogod config check` on the server.';
        }

        $this->replacing === Replacing::Nothing ? $this->add('pogod.toml', $new) : $this->addNew('pogod.toml', $new);
    }

    private function addIgnored(): void
    {
        $ignored = new Lines(base_path('.gitignore'));
        $hasNewNode = $this->replacing !== Replacing::Nothing && !$this->plan->isRemote;
        if ($hasNewNode) {
            $isShared = str_contains($this->plan->toml, DataDirectory::SHARED);
            $ignored->add('/' . ($isShared ? DataDirectory::SHARED : '.pogod'));
        }
        if ($hasNewNode || $this->plan->secrets !== []) {
            $ignored->add('/storage/*.key');
        }

        if ($ignored->isChanged()) {
            $this->add('.gitignore', $ignored->text());
        }
    }

    private function addNew(string $name, string $content): void
    {
        $path = base_path($name);
        if (File::exists($path) && File::get($path) !== $content && $this->replacing !== Replacing::All) {
            throw new InvalidArgumentException(
                "There is another $name already, which --force would replace. To keep your settings, "
                . 'rename it, and copy them into the new one afterwards.',
            );
        }

        $this->add($name, $content);
    }

    private function add(string $name, string $content): void
    {
        $path = base_path($name);
        if (File::exists($path) && File::get($path) === $content) {
            return;
        }

        self::checkWritable($path);
        $this->files[$path] = $content;
    }

    private static function checkWritable(string $path): void
    {
        if (File::exists($path) && !File::isWritable($path)) {
            throw new InvalidArgumentException('You may not write to ' . basename($path) . '.');
        }
    }
}
