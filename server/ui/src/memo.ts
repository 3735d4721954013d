import { Component, type ComponentChild } from "preact";

interface MemoProps {
  inputs: unknown[];
  render: () => ComponentChild;
}

/** Calls `render` again only when an input changes. */
export class Memo extends Component<MemoProps> {
  shouldComponentUpdate({ inputs }: { inputs: unknown[] }) {
    return inputs.some((input, index) => input !== this.props.inputs[index]);
  }

  render() {
    return this.props.render();
  }
}
