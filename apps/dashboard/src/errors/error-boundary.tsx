import { Component, type ReactNode } from 'react';
import { ChunkLoadError } from './chunk-load-error.js';
import { ErrorView } from './error-view.js';

interface ErrorBoundaryProps {
  /** The current path. Navigating to another page clears the error. */
  readonly page?: string;
  /** Wraps the error, if it does not take the place of the page. */
  readonly frame?: (error: ReactNode) => ReactNode;
  readonly children: ReactNode;
}

interface BoundaryState {
  readonly error: Error | undefined;
  readonly page: string | undefined;
}

/** Contains a rendering error to the page, so that navigation keeps working and the user can retry. */
export class ErrorBoundary extends Component<ErrorBoundaryProps, BoundaryState> {
  override state: BoundaryState = { error: undefined, page: undefined };

  static getDerivedStateFromError(thrown: unknown) {
    return { error: thrown instanceof Error ? thrown : new Error(String(thrown)) };
  }

  static getDerivedStateFromProps({ page }: ErrorBoundaryProps, state: BoundaryState) {
    return page === state.page ? null : { page, error: undefined };
  }

  #retry(error: Error): void {
    if (error instanceof ChunkLoadError) window.location.reload();
    else this.setState({ error: undefined });
  }

  override render(): ReactNode {
    const { error } = this.state;
    const { frame, children } = this.props;
    if (error === undefined) return children;
    const view = <ErrorView heading={frame ? 'h2' : 'h1'} error={error} onRetry={() => this.#retry(error)} />;
    return frame?.(view) ?? view;
  }
}
