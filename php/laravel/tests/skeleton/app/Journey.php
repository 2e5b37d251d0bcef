<?php

declare(strict_types=1);

namespace App;

use Closure;
use Laravel\SerializableClosure\SerializableClosure;
use Pogod\Laravel\HasSteps;
use Throwable;

/** A job with steps, whose handler is a closure of the test. */
class Journey extends Step
{
    use HasSteps;

    private SerializableClosure $handler;

    /** @param mixed $properties Laravel's; key for signalKey() */
    public function __construct(?Closure $handler = null, mixed ...$properties)
    {
        parent::__construct('journey', ...$properties);

        // Workers cannot load the class of the test.
        $this->handler = new SerializableClosure(($handler ?? static fn () => null)->bindTo(null, self::class));
    }

    public function signalKey(): mixed
    {
        return $this->key ?? null;
    }

    public function handle(): void
    {
        ($this->handler)($this);
    }

    public function failed(?Throwable $e): void
    {
        Ledger::add('failed', class_basename($e ?? 'nothing'));
        dispatch((new Step('mourner'))->onQueue('mourners'));
        ($this->onFailure ?? null)?->__invoke($this);
    }

    public function whenFailed(Closure $handler): static
    {
        $this->onFailure = new SerializableClosure($handler->bindTo(null, self::class));

        return $this;
    }

    /** A step that notes its work. */
    public function note(string $name): void
    {
        $this->step($name, fn () => Ledger::add('steps', $name));
    }

    /** True at the first call in a test. */
    public static function isFirst(string $name = 'first'): bool
    {
        Ledger::add($name, 'called');

        return count(Ledger::of($name)) === 1;
    }
}
